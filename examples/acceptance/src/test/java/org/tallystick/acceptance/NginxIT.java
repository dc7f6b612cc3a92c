package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.fixtures.Programs;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.projection.SqlProjection;
import org.tallystick.testkit.store.InMemoryAttachments;

/** Node and Chromium reach a gateway through nginx with TLS: set up as the project recommends, and set up carelessly. */
class NginxIT extends InBrowser {
    private static final String VUE = "/META-INF/resources/webjars/vue/3.5.13/dist/vue.esm-browser.prod.js";
    private static final int TABS = 10;

    /** HTTP/1.1 to clients, and each location as careless as its name says. */
    private static final String CARELESS = """
        upstream mixed { server 127.0.0.1:GATEWAY; server 127.0.0.1:OTHER; }
        server {
            listen 127.0.0.1:PORT ssl;
            location /defaults/ { proxy_pass http://127.0.0.1:GATEWAY/; }
            location /unstripped { proxy_pass http://127.0.0.1:GATEWAY; proxy_set_header Host $host; }
            location /buffering/ { proxy_pass http://127.0.0.1:GATEWAY/; proxy_ignore_headers X-Accel-Buffering; }
            location /impatient/ { proxy_pass http://127.0.0.1:GATEWAY/; proxy_read_timeout 2s; }
            location /small/ { proxy_pass http://127.0.0.1:GATEWAY/; client_max_body_size 1k; }
            location /down/ { proxy_pass http://127.0.0.1:DOWN/; }
            location /moved/ { return 301 /defaults/health/live; }
            location /portal/ { default_type text/html; return 200 '<h1>Sign in</h1>'; }
            location /other/ { proxy_pass http://127.0.0.1:OTHER/; }
            location /mixed/ { proxy_pass http://127.0.0.1:GATEWAY/; }
            location /mixed/v1/contracts/grants/ {
                proxy_pass http://mixed/v1/contracts/grants/;
                proxy_set_header Host $http_host;
            }
            location /site/ { root .; types { text/html html; text/javascript js mjs; } }
        }
        """;

    @TempDir
    private static Path directory;

    private static Ledger ledger;
    /** Has the same genesis and one block of its own, as a node that was restored. */
    private static Ledger other;

    private static Nginx nginx;
    private static String shipped;
    private static String careless;

    @BeforeAll
    static void open() throws Exception {
        int gatewayPort = Nginx.freePort();
        int otherPort = Nginx.freePort();
        int downPort = Nginx.freePort();
        shipped = "https://127.0.0.1:" + Nginx.freePort();
        careless = "https://127.0.0.1:" + Nginx.freePort();
        ledger = node("first", gatewayPort);
        other = node("other", otherPort);
        String authority = URI.create(shipped).getAuthority();
        String servers = Nginx.shipped(Map.of(
                        "listen 443 ssl http2",
                        "listen " + authority + " ssl http2",
                        "Host ledger.example.org",
                        "Host " + authority,
                        "/etc/ssl/tallystick/",
                        "",
                        "server 127.0.0.1:8640",
                        "server 127.0.0.1:DOWN max_fails=0; server 127.0.0.1:GATEWAY"))
                + CARELESS.replace("PORT", Integer.toString(URI.create(careless).getPort()));
        nginx = new Nginx(
                directory.resolve("nginx"),
                servers.replace(":GATEWAY", ":" + gatewayPort)
                        .replace(":OTHER", ":" + otherPort)
                        .replace(":DOWN", ":" + downPort));
        Path site = Files.createDirectories(directory.resolve("nginx/site"));
        Files.writeString(site.resolve("index.html"), "<!doctype html><h1>Another site</h1><div id=app></div>");
        copy(VUE, site.resolve("vue.mjs"));
        URI gateway = URI.create("http://127.0.0.1:" + gatewayPort);
        ClientFiles.install(
                gateway,
                site,
                "proxies.test.mjs",
                "objects.test.mjs",
                "attachments.test.mjs",
                "shop.mjs",
                "support.mjs");
    }

    private static Ledger node(String name, int port) {
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", port)
                .limits(new GatewayLimits(1_000, 10_000, Duration.ofSeconds(10)))
                .address(URI.create(shipped))
                .address(URI.create(careless + "/unstripped"))
                .allowOrigin(URI.create(careless))
                .trustedProxy("127.0.0.1")
                .publicScope("");
        InMemoryAttachments attachments = new InMemoryAttachments();
        Ledger node = Town.node(directory.resolve(name), new AwkwardNames.Api())
                .attachments(attachments, attachments)
                .service(SqlProjection.embedded(directory.resolve(name)))
                .service(gateway)
                .open();
        Town.call(node, Town.grant(0, 1, name));
        return node;
    }

    private static void copy(String resource, Path file) throws Exception {
        try (InputStream in = NginxIT.class.getResourceAsStream(resource)) {
            Files.copy(in, file);
        }
    }

    @AfterAll
    static void close() {
        nginx.close();
        other.close();
        ledger.close();
    }

    @AfterEach
    void closeTabs() {
        browser.contexts().forEach(BrowserContext::close);
        assertThat(errors).isEmpty();
    }

    private static String run(String... words) throws Exception {
        ProcessBuilder command = new ProcessBuilder(words)
                .directory(directory.resolve("nginx/site").toFile());
        command.environment()
                .putAll(Map.of(
                        "SHIPPED",
                        shipped,
                        "CARELESS",
                        careless,
                        "NODE_EXTRA_CA_CERTS",
                        nginx.certificate().toString(),
                        "NODE_OPTIONS",
                        "--experimental-global-webcrypto"));
        return Programs.run(command);
    }

    /** Tabs of one browser profile, which share its connections. */
    private List<Page> tabs(int count, String address) {
        BrowserContext profile = browser.newContext(
                new Browser.NewContextOptions().setLocale("en").setIgnoreHTTPSErrors(true));
        profile.setDefaultTimeout(90_000);
        List<Page> tabs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Page tab = profile.newPage();
            tab.onPageError(errors::add);
            tab.navigate(address);
            tab.waitForSelector("h1");
            tabs.add(tab);
        }
        return tabs;
    }

    @Test
    void theClientWorksOrSaysWhyNotWhateverTheProxyDoes() throws Exception {
        assertThat(run("node", "proxies.test.mjs")).contains("fail 0");
    }

    @Test
    void theClientAndCurlDepositThroughTheShippedConfigurationWithoutATemporaryFile() throws Exception {
        Town.decide(
                ledger,
                new SetClass(
                        new DataClass("Town hall", "benefits"),
                        1,
                        0,
                        List.of(ledger.nodeId().key())));
        assertThat(run("node", "attachments.test.mjs")).contains("fail 0");
        String token = AccessToken.sign(
                        ledger.chainId(),
                        URI.create(shipped),
                        Town.id(Town.FAMILY),
                        Instant.now().plusSeconds(300),
                        Town.FAMILY)
                .token();
        String curl = "curl --silent --cacert $NODE_EXTRA_CA_CERTS -H 'Authorization: Bearer " + token
                + "' -F name=Saartje -F scan=@vue.mjs $SHIPPED/v1/deposits/grants/Bill";
        assertThat(run("bash", "-c", curl)).contains("\"commitment\"");
        assertThat(nginx.log()).doesNotContain("temporary file");
    }

    @Test
    void theClientsObjectsSurviveFrameworksAndBundlers() throws Exception {
        assertThat(run("node", "objects.test.mjs")).contains("fail 0");
    }

    @Test
    void theShippedConfigurationStreamsAtOnceAndPassesProbesAndCookies() throws Exception {
        String script = """
            curl() { command curl --silent --max-time 60 --cacert $NODE_EXTRA_CA_CERTS "$@"; }
            curl --no-buffer $SHIPPED/v1/streams/events?from=1 | { grep -m 1 '"note":"first"'; } > first &
            until [ -s first ] || ! kill -0 $!; do sleep 0.1; done
            cat first
            for option in --head -XOPTIONS "-HCookie: a=$(printf %08000d 0)" '-HHost: localhost'; do
              curl -o /dev/null -w '%{http_code} ' "$option" $SHIPPED/health/ready
            done
            head -c 100000 /dev/zero | curl -o /dev/null -w '%{http_code}' --data-binary @- $SHIPPED/app/upload
            """;
        assertThat(run("bash", "-c", script)).contains("\"note\":\"first\"", "200 200 200 200 ");
        assertThat(nginx.log()).doesNotContain("temporary file");
    }

    @Test
    void theShippedConfigurationWorksWithAPrefixAndAGatewayThatSpeaksTls() throws Exception {
        String authority = "127.0.0.1:" + Nginx.freePort();
        int port = Nginx.freePort();
        String servers = Nginx.shipped(Map.of(
                "listen 443 ssl http2", "listen " + authority + " ssl http2",
                "Host ledger.example.org", "Host " + authority,
                "/etc/ssl/tallystick/", "",
                "server 127.0.0.1:8640", "server 127.0.0.1:" + port,
                "#proxy_ssl", "proxy_ssl",
                "proxy_pass http:", "proxy_pass https:",
                "location /", "location /ledger/"));
        try (Nginx second = new Nginx(directory.resolve("second"), servers);
                HttpGateway gateway = HttpGateway.listen("127.0.0.1", port)) {
            gateway.tls(second.keyStore("secret"), "secret".toCharArray())
                    .address(URI.create("https://" + authority + "/ledger"))
                    .publicScope("")
                    .start(ledger);
            Page page = tabs(1, "https://" + authority + "/ledger").get(0);
            Town.call(ledger, Town.grant(3, 1, "twice encrypted"));
            see(page, "twice encrypted");
        }
    }

    @Test
    void tenTabsOfThePageStayLiveOverHttp11UnderAPrefix() {
        List<Page> tabs = tabs(TABS, careless + "/unstripped");
        Town.call(ledger, Town.grant(1, 1, "for ten tabs"));
        for (Page tab : tabs) {
            see(tab, "for ten tabs");
            assertThat(tab.locator("header .note").count()).isZero();
        }
    }

    @Test
    void thePageSignsInAndStaysLiveThroughTheShippedConfiguration() {
        Page page = tabs(1, shipped + "/#/key").get(0);
        page.evaluate("async () => (await (await import('./tallystick.js')).Key.generate()).save()");
        page.navigate(shipped);
        page.waitForSelector("h1");
        Town.call(ledger, Town.grant(2, 1, "over TLS"));
        see(page, "over TLS");
    }

    @Test
    void tenTabsOfAVueApplicationEachGetEveryEventOnce() {
        List<Page> tabs = tabs(TABS, careless + "/site/");
        String start = "async ([url, from]) => (await import('./shop.mjs')).start(url, from)";
        String from = Long.toString(ledger.head().height() + 1);
        for (Page tab : tabs) { // the last one calls another origin, with preflights
            tab.evaluate(start, List.of(tab == tabs.get(TABS - 1) ? shipped : "/defaults", from));
        }
        tabs.get(TABS - 1).click("button");
        tabs.forEach(tab -> see(tab, "[1]"));
        tabs.remove(0).close();
        tabs.get(0).click("button");
        tabs.forEach(tab -> see(tab, "[1,1]"));
    }

    /** Chromium throws while cookies are blocked; a web view without storage gives null. */
    @Test
    void thePageTellsABrowserWithoutStorageWhatItNeeds() {
        for (String storage : List.of("throw new DOMException('', 'SecurityError')", "return null")) {
            Page page = browser.newContext(new Browser.NewContextOptions().setIgnoreHTTPSErrors(true))
                    .newPage();
            page.addInitScript("Object.defineProperty(window, 'localStorage', { get() { " + storage + "; } })");

            page.navigate(shipped);

            see(page, "Allow this site to store data");
        }
    }
}
