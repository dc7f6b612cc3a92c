# The town's application on the standalone node's image. The context is examples/municipality, once it is built;
# see examples/municipality/docs/run-a-town.md.
ARG PROGRAM=tallystick
FROM ${PROGRAM} AS jars
USER 0
COPY target/municipality.jar target/lib/ /opt/application/
# The base image has most of the libraries already.
RUN cd /opt/application && for jar in *.jar; do [ ! -e "/opt/lib/$jar" ] || rm "$jar"; done

FROM ${PROGRAM}
COPY --from=jars /opt/application /opt/application
