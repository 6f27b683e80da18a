// Stands in for Scalar's standalone.js.
window.Scalar = {};
