"""A project with a hand-written model, and a REST document to import beside it."""

import json

from apiglot.project import Project

from tests.commands.importing.workspace import Workspace


def ref(name):
    return {"$ref": f"#/definitions/{name}"}


class Site(Workspace):
    def take_in(self, document, *flags, code=0):
        path = self.root.parent / "swagger.json"
        path.write_text(json.dumps(document))
        return self.run("import", path, *flags, code=code)

    @property
    def api(self):
        return Project(self.root).api

    def list_parameters(self, name):
        return {each.key: each.description for each in self.api.parameters if each.name == name}


def create_rest_document():
    text = {"type": "string", "description": "Their words."}
    parameters = [{"name": "id", "in": "path", "required": True, **text}, {"name": "pretty", "in": "query", **text}]
    read = {
        "tags": ["Shop"],
        "parameters": parameters,
        "responses": {"200": {"description": "OK", "schema": ref("Book")}},
    }
    paths = {f"/{name}/{{id}}": {"get": read | {"operationId": name}} for name in ("books", "users")}
    paths["/users/{id}"]["get"]["parameters"] = [parameters[0] | {"description": "The user."}, parameters[1]]
    book = {"properties": {"title": text, "pages": {"type": "integer"}}}
    return {"swagger": "2.0", "info": {"title": "Shop", "version": "1"}, "paths": paths, "definitions": {"Book": book}}
