"""A small FastAPI application. Its generated document is imported, and the printed commands are run against it."""

from typing import Annotated, Literal

from fastapi import Cookie, Depends, FastAPI, Form, Header, Path, Query, Security, UploadFile
from fastapi.security import APIKeyHeader, APIKeyQuery, HTTPBasic, OAuth2PasswordBearer
from pydantic import BaseModel, Field


class Mains(BaseModel):
    """Power from a socket."""

    kind: Literal["mains"]
    volts: int = Field(gt=0, examples=[230], description="The nominal voltage.")


class Battery(BaseModel):
    """Power from cells."""

    kind: Literal["battery"]


class Lamp(BaseModel):
    """A source of **light**."""

    name: str = Field(examples=["Ann's $HOME lamp"], description="The label on the base.")
    power: Mains | Battery = Field(discriminator="kind", description="Where the energy comes from.")
    spare: Lamp | None = Field(None, description="The lamp that takes over.")


def create_app(url="https://lamps.example.com"):
    app = FastAPI(
        title="Lamp service",
        description="Controls the lamps of a house.\n\n## Limits\n\n- Ten rooms\n- One owner",
        servers=[{"url": url, "description": "The only server."}],
        openapi_tags=[
            {"name": "lamps", "description": "Everything that shines."},
            {"name": "old", "description": "Retired calls."},
        ],
    )
    key = Depends(APIKeyHeader(name="X-Key", description="Printed on the hub."))
    oauth = Security(OAuth2PasswordBearer("login", scopes={"write": "Change any lamp."}), scopes=["write"])
    total = {200: {"headers": {"X-Total": {"description": "The number of lamps.", "schema": {"type": "integer"}}}}}
    floors = {"lower": {"summary": "The two lowest floors", "value": [0, 1]}}

    @app.get("/lamps", tags=["lamps"], dependencies=[key], responses=total)
    def list_lamps(
        room: Annotated[str, Query(description="The room to search.")],
        floor: Annotated[list[int], Query(openapi_examples=floors)],
        x_house: Annotated[str, Header()],
        session: Annotated[str, Cookie()],
    ):
        """Finds lamps by location."""
        return [room, floor, x_house, session]

    @app.post("/lamps", tags=["lamps"], dependencies=[oauth])
    def add_lamp(lamp: Lamp) -> Lamp:
        return lamp

    @app.put("/lamps/{lamp_id}/photo", tags=["lamps"], dependencies=[Depends(HTTPBasic())])
    def set_photo(lamp_id: int, photo: UploadFile, caption: Annotated[str, Form(examples=["@night"])]):
        return [lamp_id, photo.size, caption]

    @app.delete("/lamps/{name}", tags=["lamps"], dependencies=[Depends(APIKeyQuery(name="key"))])
    def remove_lamp(name: Annotated[str, Path(examples=["desk lamp"])]):
        return name

    @app.post("/login")
    def log_in(user: Annotated[str, Form()]):
        return user

    @app.get("/healthz")
    def check_health():
        return "ok"

    @app.webhooks.post("burned-out")
    def burned_out(lamp: Lamp):
        """Reports a broken bulb."""

    return app
