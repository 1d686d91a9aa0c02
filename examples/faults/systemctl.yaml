# Backends that are services of systemd on machines of their own, reached by ssh without a password.
kind: tabletproof-faults
environment: [SSH_AUTH_SOCK]
timeoutSeconds: 60
faults:
  crashBackend:
    run: [ssh, -o, BatchMode=yes, "{backend.host}", sudo, systemctl, kill, --signal=SIGKILL, starrocks-be]
    heal: [ssh, -o, BatchMode=yes, "{backend.host}", sudo, systemctl, start, starrocks-be]
  # A backend downloads a clone from port 8040 of its source, which backends use for nothing else among each other.
  stallClones:
    run: [ssh, -o, BatchMode=yes, "{backend.host}", sudo iptables -I OUTPUT -p tcp --dport 8040 -j DROP]
    heal: [ssh, -o, BatchMode=yes, "{backend.host}", "while sudo iptables -D OUTPUT -p tcp --dport 8040 -j DROP; do :; done"]
  failClones:
    run: [ssh, -o, BatchMode=yes, "{backend.host}", sudo iptables -A OUTPUT -p tcp --dport 8040 -j REJECT --reject-with tcp-reset]
    heal: [ssh, -o, BatchMode=yes, "{backend.host}", "while sudo iptables -D OUTPUT -p tcp --dport 8040 -j REJECT --reject-with tcp-reset; do :; done"]
  # These bytes begin a task of the type PUBLISH_VERSION. Tasks that are sent together with one are refused too.
  stallPublish:
    run:
      - ssh
      - -o
      - BatchMode=yes
      - "{backend.host}"
      - sudo iptables -A INPUT -p tcp --dport 9060 -m string --algo bm --hex-string '|080002000000100a0003|' -j REJECT --reject-with tcp-reset
    heal:
      - ssh
      - -o
      - BatchMode=yes
      - "{backend.host}"
      - while sudo iptables -D INPUT -p tcp --dport 9060 -m string --algo bm --hex-string '|080002000000100a0003|' -j REJECT --reject-with tcp-reset; do :; done
  # A cluster with shared data only: it is replaced by its last snapshot. The compute nodes follow the frontend.
  restore:
    timeoutSeconds: 900
    run: [sh, examples/faults/restoreBySystemd.sh, "{file}", "{frontend.host}", cn1.example.com, cn2.example.com]
