# One image for all Reglament processes. Nothing in it runs as root, and nothing is installed at run time.
FROM python:3.15-slim
RUN groupadd --gid 1000 reglament && useradd --create-home --uid 1000 --gid 1000 reglament \
    && install --directory --owner=reglament /var/lib/reglament
WORKDIR /opt/reglament
COPY requirements.lock .
RUN python -m venv .venv && .venv/bin/pip install --no-cache-dir --require-hashes --no-deps -r requirements.lock
COPY pyproject.toml README.md docker-compose.yml ./
COPY deploy deploy
COPY reglament reglament
COPY services services
COPY shared shared
# COPY keeps the clone's permissions, which a strict umask has narrowed.
RUN chmod -R a+rX -- * && .venv/bin/pip install --no-cache-dir --no-deps --no-build-isolation -e . \
    && python -m compileall -q reglament services shared deploy
# A number, because Kubernetes' runAsNonRoot cannot check a name.
USER 1000:1000
ENV REGLAMENT_HOME=/var/lib/reglament HOST=0.0.0.0 PORT=8000
VOLUME /var/lib/reglament
EXPOSE 8000
STOPSIGNAL SIGTERM
HEALTHCHECK --start-period=60s --interval=60s --timeout=5s CMD ["/bin/bash", "/opt/reglament/deploy/image/is_ready.sh"]
ENTRYPOINT ["/opt/reglament/.venv/bin/reglament"]
CMD ["run"]
