# `make run` starts Reglament and runs one case. `make test` and `make test-system` check it. `make help` lists all targets.
IS_SUPPORTED_PYTHON := -c 'import pip, sys; sys.exit(sys.version_info[:2] != (3, 15))'
VENV := .venv
BIN := $(VENV)/bin
PIP := $(BIN)/pip --disable-pip-version-check --quiet
TEST_WORKERS ?= auto
PYTEST_PARALLEL = $(BIN)/pytest -n $(TEST_WORKERS) --no-loadscope-reorder $(ARGS)

.DEFAULT_GOAL := help
.PHONY: help install run demo stack docs screenshots bundle quick test-area test package-tests test-system test-docker test-all coverage prerequisites browser prometheus torture simulate fuzz fuzz-rules bench lint types lock audit clean

help: ## list the targets
	@grep -E '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 15

$(VENV)/.installed: requirements.lock pyproject.toml
	@$(BIN)/python $(IS_SUPPORTED_PYTHON) 2>/dev/null || deploy/environment.sh $(VENV) "$(PYTHON)"
	@echo "Installing Reglament into $(VENV) …"
	@$(PIP) install --require-hashes --no-deps -r requirements.lock
	@$(PIP) install --no-deps --no-build-isolation -e .
	@touch $@

$(VENV)/.installed-test: requirements-test.lock $(VENV)/.installed
	@echo "Installing the test dependencies …"
	@$(PIP) install --require-hashes --no-deps -r requirements-test.lock
	@touch $@

install: $(VENV)/.installed ## install Reglament into .venv (PYTHON=/path/to/python3 chooses the interpreter)

run: install ## start Reglament on 127.0.0.1:8000, run one demo case and keep serving
	@$(BIN)/reglament run --demo

demo: install ## run one demo case in a temporary installation, then exit
	@$(BIN)/reglament demo

stack: install ## run the services as separate processes over Kafka (ARGS="--brokers 3 --workers 2"; a demo unless DEMO=0)
	@DEMO=$(or $(DEMO),1) $(BIN)/reglament stack $(ARGS)

docs: $(VENV)/.installed-test ## build the manual as build/manual/index.html, and check its links
	@$(BIN)/mkdocs build

screenshots: $(VENV)/.installed-test ## retake the pictures in the guides, the manual and the README (needs chromium, chromium-l10n, fonts-noto-core and npm)
	@CHROMIUM=$(or $(CHROMIUM),$(shell command -v chromium)) $(BIN)/python -m tests.browser.pictures

bundle: $(VENV)/.installed-test ## build one file that installs Reglament on a machine without a network
	@$(BIN)/python -m deploy.bundle.build

lint: $(VENV)/.installed-test ## check style and formatting with ruff
	@$(BIN)/ruff check .
	@$(BIN)/ruff format --check .

types: $(VENV)/.installed-test ## check types with mypy in strict mode
	@$(BIN)/mypy

# The tests start hundreds of Python processes. Let them share compiled bytecode.
quick test-area test package-tests test-system test-docker test-all coverage torture simulate: export PYTHONDONTWRITEBYTECODE :=

quick: lint types ## run lint, types and the tests that need no server or browser
	@$(PYTEST_PARALLEL) -q -m "not server"

test-area: $(VENV)/.installed-test ## run the tests of one folder or file below tests (AREA=commission/sitting)
	@$(BIN)/pytest -q tests/$(or $(AREA),$(error Name the area, as in AREA=commission/sitting)) $(ARGS)

# mypy runs beside the tests, to use the processor while they wait for servers.
test: lint ## run lint, types, the tests of every package and service, and whole cases (ARGS=--last-failed)
	@$(MAKE) --no-print-directory --jobs 2 types package-tests

package-tests: $(VENV)/.installed-test
	@$(PYTEST_PARALLEL) --suite packages -o cache_dir=build/pytest-packages

test-system: browser ## install system packages, and run the tests of installations, Kafka, the simulation and the browser (ARGS=--last-failed)
	@$(PYTEST_PARALLEL) --suite system -o cache_dir=build/pytest-system

test-docker: $(VENV)/.installed-test ## follow the manual under Docker, with the engine in DOCKER_HOST or, as root, with a private one
	@tests/docker/engine.sh $(BIN)/python $(BIN)/pytest --exhaustive tests/docker $(ARGS)

test-all: EXHAUSTIVE := --exhaustive
test-all: prometheus browser lint types ## run `make test` and `make test-system` with the exhaustive variations, and `make test-docker`
	@$(PYTEST_PARALLEL) --exhaustive -m "not alone"
	@$(BIN)/pytest --exhaustive -m alone tests/faults tests/machines
	@$(MAKE) --no-print-directory test-docker ARGS=

coverage: browser ## run the tests of `make test` and `make test-system`, and print each area's line and branch coverage
	@$(PYTEST_PARALLEL) --cov --cov-report=json:build/coverage.json
	@$(BIN)/python -m tests.support.coverage_table build/coverage.json

prerequisites: ## install the system packages that `make test-system` needs, or print the command that does
	@EXHAUSTIVE=$(EXHAUSTIVE) tests/prerequisites.sh $(VENV) "$(PYTHON)"

browser: prerequisites $(VENV)/.installed-test ## download Chromium for the browser tests if the system has none
	@$(BIN)/python -m tests.browser.chromium

prometheus: prerequisites ## unpack the system's package of Prometheus for `make test-all`, without installing its service
	@tests/telemetry/unpack_prometheus.sh build/prometheus

torture: $(VENV)/.installed-test ## kill the processes of a stack KILLS=200 times and check that no data is lost
	@$(BIN)/python -m tests.faults.torture --kills $(or $(KILLS),200) $(ARGS)

simulate: $(VENV)/.installed-test ## play HISTORIES=100 random histories of all services, and check the invariants (ARGS="--seed 1")
	@$(BIN)/python -m tests.simulation --histories $(or $(HISTORIES),100) $(ARGS)

fuzz: $(VENV)/.installed-test ## fuzz the parsing of signatures for MINUTES=60 (ARGS="--seed 1 --corpus FOLDER")
	@$(BIN)/python -m tests.eds.fuzz --minutes $(or $(MINUTES),60) $(ARGS)

fuzz-rules: $(VENV)/.installed-test ## fuzz the expressions of regulations for MINUTES=30 (ARGS="--seed 1")
	@$(BIN)/python -m tests.rules.fuzz --minutes $(or $(MINUTES),30) $(ARGS)

bench: $(VENV)/.installed-test ## run the benchmarks and write tests/benchmarks/RESULTS.md (ONLY=whole,office; BESIDE=1.2.0; QUICK=1)
	@$(BIN)/python -m tests.benchmarks $(ONLY:%=--only=%) $(BESIDE:%=--beside=%) $(if $(QUICK),--quick)

lock: ## update the lock files from pyproject.toml (needs uv)
	uv pip compile pyproject.toml --extra checkout --python-version 3.15 --generate-hashes --no-header --no-annotate --universal -q -o requirements.lock
	uv pip compile pyproject.toml --extra checkout --extra test --python-version 3.15 --generate-hashes --no-header --no-annotate --universal -q -o requirements-test.lock

audit: ## look up the locked Python packages in PyPI's database of vulnerabilities (needs uv and internet access)
	uv tool run pip-audit==2.10.1 --strict --disable-pip --require-hashes -r requirements.lock $(ARGS)
	uv tool run pip-audit==2.10.1 --strict --disable-pip --require-hashes -r requirements-test.lock $(ARGS)

clean: ## remove the virtual environment and the caches
	rm -rf $(VENV) .mypy_cache .ruff_cache *.egg-info
