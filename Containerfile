# Apiglot and git in a container, for machines without Python:
#   docker build --file Containerfile --tag apiglot .
#   docker run --rm --user "$(id -u)" --volume "$PWD:/project" apiglot build
FROM python:3.14-slim AS wheel
WORKDIR /source
COPY . .
RUN pip wheel --no-cache-dir --no-deps --wheel-dir /wheels .

FROM python:3.14-slim
# `apiglot diff` needs git. Its version is not pinned, because Debian removes old versions.
# hadolint ignore=DL3008
RUN apt-get update \
    && apt-get install --yes --no-install-recommends git \
    && rm -rf /var/lib/apt/lists/* \
    && git config --system --add safe.directory /project
RUN --mount=type=bind,from=wheel,source=/wheels,target=/wheels pip install --no-cache-dir /wheels/*.whl
WORKDIR /project
EXPOSE 8000
ENTRYPOINT ["apiglot"]
CMD ["--help"]
