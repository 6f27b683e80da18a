# Run `make` to list the targets. Unless a target says otherwise, it needs only Python, make and git.

include tools/python.mk

VENV := .venv
BIN := $(VENV)/bin
TOOLS := build/python-tools
WORKERS ?= auto
ARGS ?=
BASE ?= main
# Each test file goes to one worker, so that its fixtures are built once. tests/conftest.py orders the files.
PYTEST = $(BIN)/python -m pytest --numprocesses $(WORKERS) --dist loadfile --no-loadscope-reorder
# Every test in these folders is extended, and collecting them takes each worker seconds.
FAST = --ignore tests/browser --ignore tests/server

##@ Everyday

site: $(VENV)/.runtime ## build the site of this repository in every language, into site/
	@$(BIN)/apiglot build $(ARGS)

serve: $(VENV)/.runtime ## preview the site, reloading when catalogs, the model or templates change
	@$(BIN)/apiglot serve $(ARGS)

.PHONY: diff
diff: $(VENV)/.runtime ## show the doc-diff that a pull request against BASE=main would get
	@$(BIN)/apiglot diff "$(BASE)..." --ack .github/acknowledgements.yml --output html=build/diff.html $(ARGS)

test: setup ## run the tests in memory, the snapshots, this site's tests, and the main commands on a small project
	@$(PYTEST) $(FAST) -m "not extended and (everyday or not disk)" $(ARGS)

.PHONY: test-site
test-site: setup ## build a copy of the site and test it, in a browser too if Chromium is installed
	@$(BIN)/python -m pytest tests/repository/test_site.py tests/browser/test_delivered_site.py $(ARGS)

.PHONY: content
content: $(VENV)/.runtime ## give the site its own repository in DIR=../reference, without the program
	@test -n "$$DIR" || { echo "Name a new folder outside this clone: make $@ DIR=../reference" >&2; exit 2; }
	@$(BIN)/python -m tools.content -- "$$DIR"

check: setup ## check the program's formatting, lint, types and import layers
	@failed=; for each in "ruff format --check ." "ruff check ." mypy "mypy tools" lint-imports; do \
		echo "== $$each"; $(BIN)/$$each || failed="$$failed, $$each"; done; \
		test -z "$$failed" || { echo "Failed: $${failed#, }" >&2; exit 1; }

clean: ## remove the environment, the site, the test data and every cache
	rm -rf $(VENV) build dist site .apiglot/cache .mypy_cache .pytest_cache .ruff_cache .hypothesis .import_linter_cache

.DEFAULT_GOAL := help
.PHONY: help setup site serve test test-extended test-all test-weblate test-full fuzz check docs golden bench wheel lock audit clean
.DELETE_ON_ERROR:

# Lists each target that has a `##` comment, under the `##@` heading above it.
help:
	@awk -F ':.*## ' '/^##@ / { printf "%s%s:\n", gap, substr($$0, 5); gap = "\n" } \
		/^[a-z-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' Makefile

# These targets start many Python processes. Let them cache bytecode, even if the environment disables that.
site serve diff content check docs golden test test-site test-full test-next-python test-extended test-all bench: export PYTHONDONTWRITEBYTECODE :=

##@ Changing Apiglot

setup: $(VENV)/.ready ## install the development tools into .venv; site, serve, diff, content and wheel do not need them

docs: setup ## regenerate the manual's reference pages, the editors' schemas, the built-in catalogs, and the site's catalogs and pages
	@$(BIN)/python -m tools.reference_pages
	@$(BIN)/python -m tools.editor_schemas
	@$(BIN)/python -m tools.built_in_catalogs
	@$(BIN)/apiglot sync

golden: setup ## regenerate the golden files and the built-in catalogs; review the diff afterwards
	@$(BIN)/python -m tools.built_in_catalogs
	@$(BIN)/python -m pytest --golden $$(grep -rlw golden --include 'test_*.py' tests) $(ARGS)
	@git --no-pager diff --stat -- tests/golden

.PHONY: pictures
pictures: setup ## retake the pictures of the README and the manual; needs Chromium
	@$(BIN)/python -m tools.pictures

.PHONY: lint-js
lint-js: build/eslint/.ready ## lint the theme's JavaScript; needs Node.js 26
	@build/eslint/node_modules/.bin/eslint --config tools/eslint.config.mjs templates

LOCK = $(TOOLS)/bin/uv pip compile pyproject.toml --universal --python-version 3.14 --generate-hashes \
	--no-emit-index-url --no-emit-find-links --custom-compile-command "make lock" --quiet
# The runtime lock is a subset of the full one, plus hatchling to install this project.
lock: $(TOOLS)/.ready ## write both lock files from pyproject.toml; upgrade with ARGS=--upgrade
	@$(LOCK) --group dev --output-file tools/requirements.lock $(ARGS)
	@echo hatchling | $(LOCK) - --constraint tools/requirements.lock --no-annotate --output-file tools/requirements-runtime.lock

audit: $(TOOLS)/.ready ## check the locked dependencies for known vulnerabilities
	@$(TOOLS)/bin/pip-audit --requirement tools/requirements.lock --require-hashes --disable-pip --strict --progress-spinner off $(ARGS)

##@ More tests and measurements

test-full: setup ## run the tests of `make test`, and the other fast tests, which use projects on disk
	@$(PYTEST) $(FAST) -m "not extended" $(ARGS)

test-extended: setup ## run the slow tests, and those that need a browser, an API server or real documents
	@$(PYTEST) -m extended $(ARGS)

test-all: setup ## run the fast and the extended tests, including the repetitions that CI leaves out
	@$(PYTEST) $(ARGS)

NEXT_PYTHON ?= $(shell cd / && python3.15 -c 'import sys; print(sys.executable)' 2>/dev/null)
.PHONY: test-next-python
test-next-python: build/next-python/.installed ## run `make test` and the README's commands on Python 3.15, which lacks the CEL library
	@APIGLOT_REQUIRE_CEL= $(MAKE) --no-print-directory --old-file=setup test VENV=build/next-python
	@PATH="$(CURDIR)/build/next-python/bin:$$PATH" bash .ci/readme

KEYWORD_TESTS = tests/sources/test_parameters.py tests/sources/schemas/test_schema.py tests/compat/test_model_format.py tests/compat/test_overlays.py tests/writers/test_every_fact.py \
	tests/document/fields/test_legend.py tests/changes/test_attributes.py tests/changes/test_rules.py tests/i18n/test_interface.py tests/manual/test_docs.py \
	tests/writers/openapi/test_document.py tests/model/test_jsonschema.py tests/model/test_limit_keywords.py
.PHONY: keyword-tests
keyword-tests: setup ## run the tests that guard a new schema keyword, badge, diff rule or label
	@$(BIN)/python -m pytest -m "not extended or maintainer" $(KEYWORD_TESTS) $(ARGS)

test-weblate: setup build/weblate/.ready ## run the translation loop against a real Weblate; needs PostgreSQL
	@APIGLOT_WEBLATE="$(CURDIR)/build/weblate" $(BIN)/python -m pytest tests/weblate $(ARGS)

.PHONY: test-model
test-model: setup build/model/small.gguf ## run `apiglot translate` against a small real model; needs llama-server
	@command -v llama-server >/dev/null || { echo "Put llama.cpp's llama-server on your path; see tests/README.md" >&2; exit 1; }
	@APIGLOT_GGUF="$(CURDIR)/build/model/small.gguf" $(BIN)/python -m pytest --capture no tests/real_model $(ARGS)

ROUNDS ?= 3
fuzz: setup ## run the security property tests with ROUNDS times as many cases as in CI
	@APIGLOT_FUZZ=$(ROUNDS) $(BIN)/python -m pytest tests/security $(ARGS)

DATA ?= $(or $(APIGLOT_DATA),build/data)
bench: setup ## measure speed and page sizes; select rows with ARGS="peer whole"
	@$(BIN)/python -m tools.bench --data $(DATA) --rounds $(ROUNDS) $(ARGS)

##@ Data and programs for those tests

.PHONY: data
data: ## download the real documents for the tests and the benchmark into build/data
	@$(NEW_ENOUGH) || { echo "Apiglot needs Python 3.14 or newer; name one: make data PYTHON=/path/to/python3" >&2; exit 1; }
	@"$(PYTHON)" -m tools.data $(ARGS)

.PHONY: lowest
lowest: build/lowest/.ready ## install the lowest allowed dependencies, for the tests that are marked `lowest`

.PHONY: materialx
materialx: build/materialx/.ready ## install MaterialX and three MkDocs plugins, for the tests that are marked `materialx`

.PHONY: plugins
plugins: build/plugins/.ready ## install popular MkDocs plugins, for the tests that are marked `plugins`

.PHONY: python-client
python-client: build/python-client/.ready ## install openapi-python-client, for the tests that are marked `consumers`

##@ A new Kubernetes release

.PHONY: kubernetes-release
kubernetes-release: setup ## add RELEASE=1.39 from KUBERNETES=<its checkout> and DOCUMENT=swagger.json, and list what is left to do
	@test -n "$(KUBERNETES)" -a -n "$(RELEASE)" -a -n "$(DOCUMENT)" || { echo "Name a release, its checkout and its document: make $@ RELEASE=1.39 KUBERNETES=../kubernetes DOCUMENT=swagger.json" >&2; exit 2; }
	@$(BIN)/python -m tools.kubernetes_release "$(KUBERNETES)" "$(RELEASE)" "$(DOCUMENT)"

.PHONY: built-in-export built-in-import
built-in-export: setup ## write the untranslated messages of DOCUMENT=swagger.json to build/built-in/<language>.po
	@test -n "$(DOCUMENT)" || { echo "Name a Kubernetes OpenAPI document: make $@ DOCUMENT=swagger.json" >&2; exit 2; }
	@$(BIN)/python -m tools.built_in export "$(DOCUMENT)" build/built-in $(ARGS)

built-in-import: setup ## store the reviewed entries of build/built-in/<language>.po as built-in translations
	@$(BIN)/python -m tools.built_in import build/built-in

##@ Releasing Apiglot

.PHONY: release-check
release-check: setup ## check the README, the house style, and that the Ukrainian and Korean labels and guides are complete
	@$(BIN)/python -m pytest -m "release or (maintainer and not exhaustive)" $(ARGS)

.PHONY: release
release: setup ## prepare the files for VERSION=1.2.0, the first time with URL=<repository>; see tools/RELEASING.md
	@$(BIN)/python -m tools.release --version "$$VERSION" --url "$$URL"
	@$(MAKE) --no-print-directory docs

wheel: $(VENV)/.runtime ## build the wheel into dist/
	@$(BIN)/python -m hatchling build -t wheel -d dist

# The environments and programs that the targets above install.

PIP = -m pip --disable-pip-version-check --quiet

build/eslint/.ready:
	@npm install --prefix $(@D) --no-audit --no-fund --silent eslint@10.18.0 @eslint/js@10.0.1 globals@17.16.0
	@touch $@

$(VENV)/.ready: tools/requirements.lock | $(VENV)/.runtime
	@echo "Installing the development tools into $(VENV) (the first time takes a few minutes) ..."
	@$(BIN)/python $(PIP) install --no-compile --require-hashes --requirement tools/requirements.lock
	@touch $@

$(VENV)/.runtime: $(VENV)/.locked pyproject.toml
	@$(BIN)/python $(PIP) install --no-deps --no-build-isolation --editable .
	@touch $@

$(VENV)/.locked: tools/requirements-runtime.lock
	@test -n "$(PYTHON)" || { echo "Apiglot needs Python 3.14 or newer, but found $$(python3 --version 2>/dev/null || echo none)." \
		"Install a newer one, or name it: make setup PYTHON=/path/to/python3" >&2; exit 1; }
	@$(NEW_ENOUGH) || { echo "$(PYTHON) is not Python 3.14 or newer; name one that is: make setup PYTHON=/path/to/python3" >&2; exit 1; }
	@"$(PYTHON)" -c 'import ensurepip, venv' 2>/dev/null || { echo "$(PYTHON) cannot make environments;" \
		"install its venv module (Debian and Ubuntu: apt-get install python3-venv)" >&2; exit 1; }
	@$(BIN)/python -c 'import pip, sys; sys.exit(sys.version_info < (3, 14))' 2>/dev/null || "$(PYTHON)" -m venv --clear $(VENV)
	@echo "Installing Apiglot's dependencies into $(VENV) ..."
	@$(BIN)/python $(PIP) install --no-compile --require-hashes --requirement tools/requirements-runtime.lock
	@touch $@

LOWEST = $(TOOLS)/bin/uv pip install --quiet --resolution lowest-direct --requirement pyproject.toml --editable .
# Two environments with the lowest allowed dependencies. `site` has the oldest Material that Apiglot's own sites accept.
# `guest` has the oldest Material that a host site may use, and no CEL library. A third has only the oldest supported pip.
build/lowest/.ready: pyproject.toml $(TOOLS)/.ready
	@for each in site guest pip; do $(TOOLS)/bin/uv venv --quiet --clear --python "$(PYTHON)" $(@D)/$$each || exit; done
	@$(LOWEST) --python $(@D)/site 'mkdocs-material==9.7.7'
	@$(LOWEST) --python $(@D)/guest
	@$(TOOLS)/bin/uv pip uninstall --quiet --python $(@D)/guest cel-expr-python google-re2
	@$(TOOLS)/bin/uv pip install --quiet --python $(@D)/pip pip==24.1
	@touch $@

build/next-python/.installed: tools/requirements.lock pyproject.toml $(TOOLS)/.ready
	@test -n "$(NEXT_PYTHON)" || { echo "Install Python 3.15, or name it: make test-next-python NEXT_PYTHON=/path/to/python3.15" >&2; exit 1; }
	@$(TOOLS)/bin/uv venv --quiet --clear --python "$(NEXT_PYTHON)" $(@D)
	@$(TOOLS)/bin/uv pip install --quiet --python $(@D) --require-hashes --requirement tools/requirements.lock
	@$(TOOLS)/bin/uv pip install --quiet --python $(@D) --no-deps --no-build-isolation --editable .
	@touch $@

MATERIALX := mkdocs-materialx mkdocs-git-revision-date-localized-plugin mkdocs-literate-nav mkdocs-section-index
# GitPython 3.3 needs git 2.42, but Debian 12 has 2.39. MaterialX 10.2.3 needs mkdocs-document-dates 3.9.0, which does not resolve.
MATERIALX_PINS ?= mkdocs-materialx==10.2.2 mkdocs-git-revision-date-localized-plugin==1.8.2 mkdocs-literate-nav==0.6.3 \
	mkdocs-section-index==0.3.12 gitpython==3.2.1
# MaterialX is a fork of Material that installs the same files, so the two cannot share an environment.
build/materialx/.ready: Makefile pyproject.toml $(TOOLS)/.ready
	@$(TOOLS)/bin/uv venv --quiet --clear --python "$(PYTHON)" $(@D)
	@echo mkdocs-material > $(@D)/excludes.txt
	@$(TOOLS)/bin/uv pip install --quiet --python $(@D) --excludes $(@D)/excludes.txt --editable . $(MATERIALX) $(MATERIALX_PINS)
	@touch $@

# These stay out of .venv: `make test` needs none of them, and mkdocs-llmstxt would hold markdown-it-py at version 3.
build/plugins/.ready: tests/site/plugins/requirements.txt pyproject.toml $(TOOLS)/.ready
	@$(TOOLS)/bin/uv venv --quiet --clear --python "$(PYTHON)" $(@D)
	@$(TOOLS)/bin/uv pip install --quiet --python $(@D) --editable . --requirement $<
	@touch $@

# The tests also run the generated clients here, because this environment has the libraries that they import.
build/python-client/.ready: Makefile $(TOOLS)/.ready
	@$(TOOLS)/bin/uv venv --quiet --clear --python "$(PYTHON)" $(@D)
	@$(TOOLS)/bin/uv pip install --quiet --python $(@D) openapi-python-client==0.29.1
	@touch $@

# Leave out borgbackup: Weblate uses it only for backups, and it needs C headers to build.
build/weblate/.ready: $(TOOLS)/.ready
	@$(TOOLS)/bin/uv venv --quiet --clear --python "$(PYTHON)" $(@D)
	@echo 'borgbackup; sys_platform == "never"' > $(@D)/overrides.txt
	@$(TOOLS)/bin/uv pip install --quiet --python $(@D) --override $(@D)/overrides.txt 'weblate[postgres]'
	@touch $@

build/model/small.gguf:
	@"$(PYTHON)" -m venv --clear $(@D)/tools
	@$(@D)/tools/bin/python $(PIP) install gguf huggingface_hub numpy
	@$(@D)/tools/bin/python tests/real_model/download.py $@

$(TOOLS)/.ready:
	@"$(PYTHON)" -m venv --clear $(TOOLS)
	@$(TOOLS)/bin/python $(PIP) install 'uv>=0.10' 'pip-audit>=2.7'
	@touch $@
