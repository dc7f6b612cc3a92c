package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.fixtures.Programs;

/** One client floods a real nginx with unfinished requests. The firewall's rules get a network namespace of their own. */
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

    /** Simulates a gateway that responds only to the other client. Two pings show that nginx has taken up a connection's requests. */
    private static final String HTTP2_FLOOD = """
            import { once } from 'node:events';
            import { createServer } from 'node:http';
            import { connect } from 'node:http2';
            import { createConnection } from 'node:net';
            const [proxy, gateway] = process.argv.slice(1).map(Number);
            const server = createServer((request, response) => request.method === 'GET' && response.end());
            await once(server.listen(gateway, '127.0.0.1'), 'listening');
            function open(localAddress) {
              const socket = createConnection({ host: '127.0.0.1', port: proxy, localAddress });
              return connect('http://127.0.0.1', { createConnection: () => socket }).on('error', () => {});
            }
            const next = (emitter, event) => new Promise((resolve) => emitter.on(event, resolve).on('close', resolve));
            for (let count = 0; count < 20; count++) {
              const flood = open('127.0.0.1');
              await next(flood, 'remoteSettings');
              for (let i = 0; i < flood.remoteSettings.maxConcurrentStreams && !flood.destroyed; i++) {
                flood.request({ ':method': 'POST', ':path': '/app/Pay' }).on('error', () => {});
              }
              for (let i = 0; i < 2 && !flood.destroyed; i++) {
                await new Promise((resolve) => flood.ping(resolve));
              }
            }
            const answer = await next(open('127.0.0.2').request().on('error', () => {}), 'response');
            console.log(answer?.[':status'] === 200 ? 'served' : 'shut out');
            process.exit();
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

    @ParameterizedTest
    @ValueSource(strings = {"nginx.conf", "nginx-ledgers.conf"})
    void aFewHttp2ConnectionsLeaveCapacityForAnotherClient(String file) throws Exception {
        String proxy = Integer.toString(Nginx.freePort());
        String gateway = Integer.toString(Nginx.freePort());
        Map<String, String> replacements = Map.of(
                "listen 443 ssl http2", "listen 127.0.0.1:" + proxy + " http2",
                "/etc/ssl/tallystick/", "",
                "server 127.0.0.1:8640", "server 127.0.0.1:" + gateway);
        try (Nginx nginx = new Nginx(directory, Nginx.shipped(file, replacements))) {
            ProcessBuilder flood = new ProcessBuilder("node", "--input-type=module", "-e", HTTP2_FLOOD, proxy, gateway);
            assertThat(Programs.run(flood)).contains("served");
        }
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
