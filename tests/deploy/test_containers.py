"""The Compose file and the image: the first build, an office's proxy and certificates, and the monitoring profile."""

import json
import os
import re
import shutil
import subprocess
import threading
from configparser import ConfigParser
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any
from urllib.request import proxy_bypass_environment  # type: ignore[attr-defined]

import pytest
import yaml

from deploy.postgres.binaries import find_postgres_binary
from reglament.stack import mounted_files
from reglament.stack.compose import (
    COMPOSE_FILE,
    IMAGE_NAME,
    interpolate_compose_variables,
    load_compose_services,
)
from reglament.stack.secret_files import write_secrets
from reglament.stack.supervisor import PROMETHEUS_TARGETS_FILE, Supervisor
from reglament.storage.home import InstallationHome
from shared.telemetry.attributes import APPLICATION_NUMBER

DEPLOY_DIR = COMPOSE_FILE.parent
SERVICES: dict[str, dict[str, Any]] = yaml.safe_load(COMPOSE_FILE.read_text())["services"]
OURS = {name: service for name, service in SERVICES.items() if service["image"] == IMAGE_NAME}
MONITORING = {name: service for name, service in SERVICES.items() if service.get("profiles") == ["monitoring"]}
VOLUMES = [volume for service in SERVICES.values() for volume in service.get("volumes", [])]
MOUNTED_PATHS = {volume.partition(":")[0] for volume in VOLUMES if str(volume).startswith("./")}
DOCKERFILE = (DEPLOY_DIR / "image" / "Dockerfile").read_text()


def read_yaml(path: str) -> Any:
    return yaml.safe_load((DEPLOY_DIR / path).read_text())


class TestImage:
    def test_one_service_builds_the_image_and_none_pulls_it(self) -> None:
        assert [name for name, service in SERVICES.items() if "build" in service] == ["provision"]
        assert {service["pull_policy"] for service in OURS.values()} == {"never"}

    def test_private_files_stay_out_of_the_image(self) -> None:
        copied = " ".join(re.findall(r"^COPY (.+) \S+$", DOCKERFILE, re.MULTILINE)).split()
        product = {"deploy", "reglament", "services", "shared"}
        assert set(copied) == product | {"requirements.lock", "pyproject.toml", "README.md", "docker-compose.yml"}
        assert "deploy/own" in (DEPLOY_DIR.parent / ".dockerignore").read_text().splitlines()

    def test_user_is_a_number_and_the_same_in_compose(self) -> None:
        [user] = re.findall(r"^USER (.+)", DOCKERFILE, re.MULTILINE)
        assert re.fullmatch(r"[1-9]\d*:[1-9]\d*", user)
        assert {interpolate_compose_variables(service["user"], {}) for service in OURS.values()} == {user}

    def test_bundled_servers_have_the_versions_of_the_images(self) -> None:
        """The image's pg_dump is the bundled one, and it refuses a newer server."""
        version = subprocess.check_output([find_postgres_binary("pg_dump"), "--version"], text=True).split()[2]
        assert SERVICES["postgres"]["image"] == f"postgres:{version.partition('.')[0]}"
        pom = (DEPLOY_DIR / "kafka" / "pom.xml").read_text()
        [kafka] = re.findall(r"<artifactId>kafka_[\d.]+</artifactId>\s*<version>(.+?)<", pom)
        assert SERVICES["kafka"]["image"] == f"apache/kafka:{kafka}"

    @pytest.mark.parametrize(("status", "code", "printed"), [(200, 0, ""), (503, 1, "the reason\n")])
    def test_health_check_asks_the_process_and_not_the_proxy(self, status, code, printed):
        [check] = re.findall(r"^HEALTHCHECK .*CMD (.+)", DOCKERFILE, re.MULTILINE)
        command = [word.replace("/opt/reglament", str(DEPLOY_DIR.parent)) for word in json.loads(check)]
        targets: list[str] = []

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self) -> None:
                targets.append(self.path)  # a proxy is asked for the whole URL
                self.send_response_only(status)
                self.end_headers()
                self.wfile.write(b"the reason")

        with HTTPServer(("127.0.0.1", 0), Handler) as server:
            threading.Thread(target=server.handle_request, daemon=True).start()
            proxy = {"http_proxy": f"http://127.0.0.1:{server.server_port}"}
            result = subprocess.run([*command, str(server.server_port)], env=proxy, capture_output=True, text=True)
        assert (targets, result.returncode, result.stdout) == (["/ready"], code, printed)


class TestMountedFiles:
    @pytest.fixture
    def deploy(self, tmp_path, monkeypatch):
        """The folder of a clone that was made with umask 077."""
        deploy = shutil.copytree(DEPLOY_DIR, tmp_path / "deploy", ignore=shutil.ignore_patterns("libs", "own"))
        (deploy / "own").mkdir()
        for name in ("../docker-compose.yml", "../outside.yaml", "own/.gitignore", "kafka/admin.properties"):
            (deploy / name).touch()
        for path in tmp_path.rglob("*"):
            path.chmod(0o700 if path.is_dir() else 0o600)
        monkeypatch.setattr(mounted_files, "CONTAINER_USER_ID", os.getuid() + 1)
        return deploy

    def share(self, deploy):
        """Return the paths that were opened, and those that a warning names."""
        before = {path: path.stat().st_mode for path in deploy.parent.rglob("*") if path.exists()}
        warnings = " ".join(mounted_files.share_mounted_files(deploy.parent))
        opened = {os.path.relpath(path, deploy) for path, mode in before.items() if path.stat().st_mode != mode}
        return opened, re.findall(r"deploy/([^,; ]+)", warnings)

    def test_only_the_shipped_configuration_is_shared(self, deploy):
        mounted = {Path(path).relative_to("deploy").parts[0] for path in MOUNTED_PATHS} - {"own"}
        shipped = {str(path.relative_to(DEPLOY_DIR)) for name in mounted for path in (DEPLOY_DIR / name).rglob("*")}
        unused = {"prometheus/run.yml", "prometheus/stack.yml", "kafka/agencies.yaml"}
        needed = {name for name in shipped if re.search(r"\.(ini|json|properties|sh|ya?ml)$", name)} - unused
        folders = {str(folder) for name in needed for folder in Path(name).parents} - {"."}
        assert self.share(deploy) == (needed | folders, [])
        assert (deploy / "grafana/grafana.ini").stat().st_mode & 0o777 == 0o644

    def test_what_containers_cannot_read_is_named_and_left_as_it_is(self, deploy):
        (deploy / "collector/config.yaml").unlink()
        (deploy / "tempo/tempo.yaml").unlink()
        for link in ("tempo/tempo.yaml", "own/outside.pem"):
            (deploy / link).symlink_to("../../outside.yaml")
        (deploy / "own/broken.yaml").symlink_to("missing")
        (deploy / "own/private.yaml").touch(0o600)
        (deploy / "own/shared.yaml").touch()
        (deploy / "own/shared.yaml").chmod(0o644)
        opened, named = self.share(deploy)
        assert [name for name in opened if re.search(r"own\b|outside", name)] == []
        own = ["own", "own/broken.yaml", "own/outside.pem", "own/private.yaml"]
        assert named == ["collector/config.yaml", "tempo/tempo.yaml", *own]

    def test_own_files_of_the_containers_user_are_not_named(self, deploy, monkeypatch):
        (deploy / "own/private.yaml").touch(0o600)
        monkeypatch.setattr(mounted_files, "CONTAINER_USER_ID", os.getuid())
        assert self.share(deploy)[1] == []

    def test_nothing_changes_outside_a_clone(self, deploy):
        (deploy / "../docker-compose.yml").unlink()
        assert self.share(deploy) == (set(), [])


class TestOfficeNetwork:
    @pytest.mark.parametrize("spell", [str.upper, str.lower])
    def test_every_process_gets_the_proxy(self, spell: Any) -> None:
        given = {"HTTP_PROXY": "http://proxy:1", "HTTPS_PROXY": "http://proxy:2"}
        for service in load_compose_services({spell(name): value for name, value in given.items()}).values():
            assert given.items() <= service.environment.items()

    @pytest.mark.parametrize("variable", ["NO_PROXY", "no_proxy"])
    def test_internal_names_and_the_operators_own_bypass_the_proxy(self, variable: str) -> None:
        internal = {"127.0.0.1", "localhost", "tempo", "prometheus", *re.findall(r"http://([a-z-]+):", str(SERVICES))}
        for service in load_compose_services({variable: "office.test"}).values():
            proxies = {"no": service.environment[variable]}
            assert all(proxy_bypass_environment(host, proxies) for host in (*internal, "mail.office.test"))
            assert not proxy_bypass_environment("ocsp.authority.test", proxies)
        for name in ("collector", "grafana"):
            assert SERVICES[name]["environment"][variable] == OURS["front"]["environment"][variable]

    @pytest.mark.parametrize("variable", ["SSL_CERT_FILE", "OTEL_EXPORTER_OTLP_CERTIFICATE"])
    def test_certificate_file_is_passed_only_if_it_is_set(self, variable: str) -> None:
        assert not any(variable in service.environment for service in load_compose_services({}).values())
        for name, service in load_compose_services({variable: "/own/ca.pem"}).items():
            assert service.environment[variable] == "/own/ca.pem"
            assert "./deploy/own:/own:ro" in OURS[name]["volumes"]

    def test_mail_sender_gets_its_certificate_authority(self) -> None:
        worker = load_compose_services({"SMTP_CA": "/own/ca.pem"})["notification-worker"]
        assert worker.environment["SMTP_CA"] == "/own/ca.pem"


class TestMonitoringProfile:
    def test_stack_ignores_the_profile(self) -> None:
        assert set(MONITORING) == {"tempo", "prometheus", "grafana"}
        assert not MONITORING.keys() & load_compose_services({})

    def test_images_are_pinned_and_ports_are_local(self) -> None:
        for service in MONITORING.values():
            assert re.search(r":v?\d+\.\d+\.\d+$", service["image"])
            assert all(port.startswith("127.0.0.1:") for port in service.get("ports", []))

    def test_mounted_files_exist(self) -> None:
        assert {(DEPLOY_DIR.parent / path).exists() for path in MOUNTED_PATHS} == {True}

    def test_spans_reach_tempo_and_grafana_reads_both_stores(self) -> None:
        collector, tempo = read_yaml("collector/config.yaml"), read_yaml("tempo/tempo.yaml")
        port = tempo["distributor"]["receivers"]["otlp"]["protocols"]["http"]["endpoint"].rpartition(":")[2]
        assert collector["exporters"]["otlphttp"]["endpoint"] == f"http://tempo:{port}"
        assert "otlphttp" in collector["service"]["pipelines"]["traces"]["exporters"]
        environment = SERVICES["grafana"]["environment"]
        assert {
            source["uid"]: re.sub(r"\$\{(\w+)\}", lambda match: environment[match[1]], source["url"])
            for source in read_yaml("grafana/provisioning/datasources/reglament.yaml")["datasources"]
        } == {"prometheus": "http://prometheus:9090", "tempo": f"http://tempo:{tempo['server']['http_listen_port']}"}

    def test_case_dashboard_searches_by_the_attribute_that_spans_have(self) -> None:
        panels = json.loads((DEPLOY_DIR / "grafana" / "case-traces.json").read_text())["panels"]
        assert {f"span.{APPLICATION_NUMBER} =" in panel["targets"][0]["query"] for panel in panels} == {True}

    def test_grafana_has_a_generated_password_and_nothing_reports_home(self, tmp_path: Path) -> None:
        grafana = ConfigParser()
        grafana.read(DEPLOY_DIR / "grafana" / "grafana.ini")
        [secret] = SERVICES["grafana"]["secrets"]
        assert grafana["security"]["admin_password"] == f"$__file{{/run/secrets/{secret}}}"
        assert len((write_secrets(InstallationHome.open(tmp_path, demonstration=False)) / secret).read_text()) > 20
        for setting in ("reporting_enabled", "check_for_updates", "check_for_plugin_updates"):
            assert grafana["analytics"][setting] == "false"
        assert read_yaml("tempo/tempo.yaml")["usage_report"] == {"reporting_enabled": False}


def test_stack_lists_its_processes_for_prometheus(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Supervisor, "_may_start_service", lambda *_: False)
    supervisor = Supervisor(
        tmp_path, load_compose_services, {"intake-api": 2}, "http://127.0.0.1:8000", lambda: iter(())
    )
    supervisor.run_iteration()
    [job] = read_yaml("prometheus/stack.yml")["scrape_configs"]
    assert Path(job["file_sd_configs"][0]["files"][0]).name == PROMETHEUS_TARGETS_FILE
    groups = json.loads((tmp_path / PROMETHEUS_TARGETS_FILE).read_text())
    serving = [name for name, service in OURS.items() if "LISTEN" in service["environment"]]
    assert sorted(group["labels"]["process"] for group in groups) == sorted([*serving, "intake-api"])
    assert {"targets": ["127.0.0.1:8000"], "labels": {"process": "front", "instance": "front"}} in groups
