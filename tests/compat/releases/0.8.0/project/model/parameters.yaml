parameters:
- {key: fieldSelector.buoy, name: fieldSelector, in: query, type: string, description: Selects buoys by depth.}
- {key: pier, name: pier, in: query, type: string, description: Selects one pier.}
