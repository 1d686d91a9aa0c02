# Backends in containers. The cluster names a backend by its address, or by its host name if the frontend runs with `--host_type FQDN`.
# So each container needs a fixed address (`ipv4_address` in docker compose, `docker run --ip`), or that host name as its name or `hostname`.
kind: tabletproof-faults
environment: [DOCKER_HOST, DOCKER_CERT_PATH, DOCKER_TLS_VERIFY]
faults:
  crashBackend:
    run:
      - sh
      - -ec
      # Only what was configured is looked at, because a stopped container has no address. Nothing is done unless exactly one fits.
      - |
        known='{{.Id}} {{.Name}} {{.Config.Hostname}} {{range .NetworkSettings.Networks}}{{range .IPAMConfig}}{{.}} {{end}}{{end}}'
        found=$(docker inspect --format "$known" $(docker ps --all --quiet) | tr -d / | grep -F " $1 " | cut -d ' ' -f 1)
        [ "$(echo $found | wc -w)" -eq 1 ] || { echo "none or several containers have the fixed address or name $1" >&2; exit 1; }
        docker "$0" "$found"
      - kill
      - "{backend.host}"
    heal:
      - sh
      - -ec
      - |
        known='{{.Id}} {{.Name}} {{.Config.Hostname}} {{range .NetworkSettings.Networks}}{{range .IPAMConfig}}{{.}} {{end}}{{end}}'
        found=$(docker inspect --format "$known" $(docker ps --all --quiet) | tr -d / | grep -F " $1 " | cut -d ' ' -f 1)
        [ "$(echo $found | wc -w)" -eq 1 ] || { echo "none or several containers have the fixed address or name $1" >&2; exit 1; }
        docker "$0" "$found"
      - start
      - "{backend.host}"
