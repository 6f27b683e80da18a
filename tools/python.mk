# Chooses the Python for a new environment, unless PYTHON names one. The Makefile includes this file.

# Prefer a Python that has a wheel of the CEL library (see pyproject.toml) and the venv module.
find_python = $(shell for each in python3 python3.14 python3.15; do \
	"$$each" -c '$(1)' 2>/dev/null && echo "$$each" && break; done)
HAS_CEL_WHEEL := import ensurepip, sys; sys.exit(sys.version_info[:2] != (3, 14) or sys.implementation.name != "cpython")
IS_NEW_ENOUGH := import sys; sys.exit(sys.version_info < (3, 14))

# pyenv builds Python without optimizations, so the system's Python of the same version saves a quarter of the time.
SYSTEM_PYTHON := /usr/bin/python3
PRINT_VERSION := import sys; print(sys.version_info[:2])
IS_UNOPTIMIZED := import sysconfig; sys.exit("pyenv" not in sys.base_prefix or "--enable-optimizations" in sysconfig.get_config_var("CONFIG_ARGS"))
FASTER_PYTHON = $(shell exec 2>/dev/null; slow=$$(python3 -c '$(PRINT_VERSION); $(IS_UNOPTIMIZED)') && \
	fast=$$($(SYSTEM_PYTHON) -c '$(PRINT_VERSION); $(HAS_CEL_WHEEL)') && [ "$$slow" = "$$fast" ] && echo $(SYSTEM_PYTHON))

# In the clone, .python-version makes pyenv hide every Python but 3.14.
HIDDEN_PYTHON = $(shell cd / && for each in python3 python3.15; do \
	"$$each" -c 'import sys; sys.version_info < (3, 14) and sys.exit(1); print(sys.executable)' 2>/dev/null && break; done)

PYTHON ?= $(or $(FASTER_PYTHON),$(call find_python,$(HAS_CEL_WHEEL)),$(call find_python,$(IS_NEW_ENOUGH)),$(HIDDEN_PYTHON))
NEW_ENOUGH = "$(PYTHON)" -c '$(IS_NEW_ENOUGH)' 2>/dev/null
