package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One client floods a real nginx with unfinished requests, in a network namespace of the test's own. */
class ProxyFirewallIT {
    private static final String NGINX = """
            user root root;
            master_process off;
            pid nginx.pid;
            events { worker_connections 256; }
            http {
                access_log off;
                client_body_temp_path body;
                proxy_temp_path proxy;
                fastcgi_temp_path fastcgi;
                uwsgi_temp_path uwsgi;
                scgi_temp_path scgi;
                server {
                    listen 443;
                    listen [::]:443;
                    location = /page { return 200 served; }
                    location / { proxy_pass http://127.0.0.1:1; }
                }
            }
            """;

    /** Reads the "100 Continue" of each request, so that nginx has taken it up before the next one comes. */
    private static final String FLOOD = """
            ip link set lo up
            nginx -e stderr -p "$PWD/" -c nginx.conf 2>nginx.log
            trap '' PIPE
            for _ in {1..300}; do
                exec {socket}<>"/dev/tcp/$ATTACKER/443" || break
                printf 'POST / HTTP/1.1\\r\\nHost: a\\r\\nExpect: 100-continue\\r\\nContent-Length: 9\\r\\n\\r\\n' >&$socket || break
                read -r -t 30 -u $socket || break
            done
            curl -s --noproxy '*' --max-time 30 --interface 127.0.0.2 http://127.0.0.1:443/page || echo shut out
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1"})
    void anotherClientIsServedOnlyWithTheRules(String attacker) throws Exception {
        String trial =
                "ip link set lo up; ip -6 route get ::1; nft 'table inet trial { chain input { ct count 1; reject; }; }'";
        assumeTrue(
                Programs.attempt(inNamespace(trial, attacker)).code() == 0,
                "needs the right to make namespaces, IPv6, and a kernel that counts connections");
        Files.writeString(directory.resolve("nginx.conf"), NGINX);
        Files.copy(Path.of("../deploy/nginx.nft"), directory.resolve("rules"));

        assertThat(Programs.run(inNamespace(FLOOD, attacker))).contains("shut out");
        assertThat(Programs.run(inNamespace("nft -f rules; nft -f rules\n" + FLOOD, attacker)))
                .endsWith("served");
    }

    /** All that the script starts ends with it. */
    private ProcessBuilder inNamespace(String script, String attacker) {
        ProcessBuilder command = new ProcessBuilder(
                "unshare", "--map-root-user", "--net", "--pid", "--kill-child", "bash", "-ec", script);
        command.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
        command.environment().put("ATTACKER", attacker);
        return command.directory(directory.toFile());
    }
}
