"""A REST API with one reference, which a test can mistype."""

import json


def write_shop(folder, ref):
    schemas = {"Address": {"type": "object"}, "Order": {"type": "object", "properties": {"address": {"$ref": ref}}}}
    shop = {"openapi": "3.1.0", "info": {"title": "Shop", "version": "1"}, "components": {"schemas": schemas}}
    (folder / "shop.json").write_text(json.dumps(shop))
