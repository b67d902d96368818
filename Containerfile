# The demo, for machines without Debian: see docs/developer/lab.md#in-a-container. It is not for production.
FROM node:26-bookworm-slim

RUN apt-get update \
  && apt-get install -y --no-install-recommends ca-certificates tini \
  && rm -rf /var/lib/apt/lists/*

WORKDIR /opt/wardline-demo
COPY . .
# npm start installs and builds everything before it reads its options.
# The build compares file times, and a layer keeps only whole seconds, so each start would otherwise build again.
RUN find . -type f -exec touch --date="@$(date +%s)" {} + \
  && npm start -- --help \
  && rm -rf /var/lib/apt/lists/* ~/.npm

# The nodes' disks. There is no EXPOSE, because "run -P" would publish the ports to the whole network.
VOLUME /var/tmp
ENTRYPOINT ["tini", "--", "sh", "ops/tooling/lab/start-in-container.sh"]
