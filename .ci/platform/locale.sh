# Runs the default tier on a copy of the checkout: with a Turkish locale and time zone, as the user nobody, and with spaces and
# accents in the paths of the checkout, the Maven repository and the temporary directory.
# shellcheck shell=sh disable=SC2154
tools localedef:libc-bin /usr/share/i18n/locales:locales setpriv:util-linux git:git

# Not in $work, which that user may be unable to reach. Short, since the path of a socket has about 100 bytes.
copy=$(mktemp -d /tmp/tr.XXX)
home="$copy/José ı"
checkout="$home/tally stick"
clean_up() {
    (cd "$checkout" && find . -name surefire-reports -prune -exec cp -R --parents {} "$work" \;) || true
    rm -rf "$copy"
}
trap clean_up EXIT

mkdir -p "$checkout" "$home/.m2" "$home/tmp" "$copy/locales"
git -C "$root" ls-files -z --cached --others --exclude-standard >files
tar -c -C "$root" --ignore-failed-read --null -T "$work/files" | tar -x -C "$checkout"
for file in repository settings.xml; do
    [ ! -e "$HOME/.m2/$file" ] || cp -RL "$HOME/.m2/$file" "$home/.m2/"
done
[ -z "${TALLYSTICK_VECTORS:-}" ] || cp -RL "$TALLYSTICK_VECTORS" "$home/vectors"
localedef -i tr_TR -f UTF-8 "$copy/locales/tr_TR.UTF-8"
chown -R nobody: "$copy"

# Every process inherits the locale. A JVM takes its home and temporary directories only from options.
in_turkish() {
    setpriv --reuid=nobody --regid="$(id -g nobody)" --clear-groups env -C "$checkout" -u LANGUAGE \
        LOCPATH="$copy/locales" LC_ALL=tr_TR.UTF-8 TZ=Europe/Istanbul HOME="$home" TMPDIR="$home/tmp" \
        JAVA_TOOL_OPTIONS="'-Duser.home=$home' '-Djava.io.tmpdir=$home/tmp'" "$@"
}

in_turkish "${JAVA_HOME:+$JAVA_HOME/bin/}java" -XshowSettings:properties -version 2>properties
expect properties 'user.language = tr$'
expect properties 'user.name = nobody$'
expect properties "java.io.tmpdir = $home/tmp\$"

in_turkish mvn -B -fae verify ${TALLYSTICK_VECTORS:+"-Dtallystick.vectors=$home/vectors"} >maven.log 2>&1 ||
    fail "the default tier; its output and reports are in $work: $(grep -a '^\[ERROR\]' maven.log | head -n 30)"
awk '/Tests run: .*Skipped: [0-9]*$/ { run += $4; skipped += $NF }
    END { print run - skipped " tests in Turkish, as nobody, in a path with spaces and accents; " skipped " skipped"; exit run == 0 }' maven.log
