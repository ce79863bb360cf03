"""How the broker's Java programs are run: small, quick to start, from an archive of loaded classes."""

from pathlib import Path

from deploy.kafka.jars import KAFKA_DEPLOY_DIR, find_java, get_jars_dir

_JVM_OPTIONS = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"]
_JVM_OPTIONS += [
    "-Xlog:disable",
    "-Xlog:all=error:stderr",
    f"-Dlog4j2.configurationFile={KAFKA_DEPLOY_DIR / 'log4j2.properties'}",
]


def get_class_archive_path() -> Path:
    """Of loaded classes; bound to these very jars and the Java at hand, so made on each machine."""
    return get_jars_dir() / "broker.jsa"


def build_java_command(main_class: str, *arguments: str, options: tuple[str, ...] = ()) -> list[str]:
    """The archive serves one exact class path only, so the jars are listed in order."""
    jars = ":".join(map(str, sorted(get_jars_dir().glob("*.jar"))))
    archived = [f"-XX:SharedArchiveFile={get_class_archive_path()}"] if get_class_archive_path().exists() else []
    return [find_java(), *_JVM_OPTIONS, *archived, *options, "-cp", jars, main_class, *arguments]
