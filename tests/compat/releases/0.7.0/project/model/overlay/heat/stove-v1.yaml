texts: {StoveSpec.capacity: The volume of the firebox.}
