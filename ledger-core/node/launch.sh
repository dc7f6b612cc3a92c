# Starts the program, given java and classpath. JAVA_OPTS adds options of the JVM.
# shellcheck shell=sh disable=SC2086,SC2154
case " $* " in
*" run "*) tuning="-XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError" ;;
*) tuning="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dorg.slf4j.simpleLogger.defaultLogLevel=off" ;;
esac
exec "$java" $tuning --enable-native-access=ALL-UNNAMED -Dorg.slf4j.simpleLogger.showDateTime=true \
    -Dorg.slf4j.simpleLogger.dateTimeFormat="yyyy-MM-dd'T'HH:mm:ssXXX" -Dorg.slf4j.simpleLogger.showShortLogName=true \
    ${JAVA_OPTS:-} -cp "$classpath" org.tallystick.node.cli.Tallystick "$@"
