# Four organisations on one machine, for evaluation: docker compose up -d; docker compose exec assen tallystick status
x-container: &container
  image: tallystick
  pull_policy: never
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1g

x-node: &node
  <<: *container
  restart: unless-stopped
  stop_grace_period: 30s
  depends_on: {founding: {condition: service_completed_successfully}}
  volumes: ["trial:/data"]

services:
  # In production each organisation does this on its own machine, and no volume has the keys of two.
  founding:
    <<: *container
    volumes: ["trial:/data"]
    entrypoint:
      - /bin/sh
      - -ec
      - |
        [ ! -f delft/genesis.json ] || exit 0
        for name in assen breda cuijk delft; do tallystick -d $$name init $$name; done
        for id in $$(tallystick -d assen found trial */card.json); do :; done # the last word is the id
        for name in assen breda cuijk delft; do
          tallystick -d $$name join genesis.json $$id --peers assen:30303,breda:30303,cuijk:30303,delft:30303
        done
  assen: {<<: *node, environment: {TALLYSTICK_DIRECTORY: /data/assen}}
  breda: {<<: *node, environment: {TALLYSTICK_DIRECTORY: /data/breda}}
  cuijk: {<<: *node, environment: {TALLYSTICK_DIRECTORY: /data/cuijk}}
  delft: {<<: *node, environment: {TALLYSTICK_DIRECTORY: /data/delft}}

volumes:
  trial: {}
