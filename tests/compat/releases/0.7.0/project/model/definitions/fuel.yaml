definitions:
- {name: Fuel, type: string, description: Wood or coal.}
