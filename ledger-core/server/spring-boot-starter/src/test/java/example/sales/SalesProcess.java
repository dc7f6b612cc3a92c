package example.sales;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.ds.PGSimpleDataSource;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.bootstrap.HttpGateway;

/** Starts the {@link SalesApplication} as a remote client of a node's gateway. */
public final class SalesProcess {
    private SalesProcess() {}

    /** @param nodeDirectory has the key of the account that signs */
    public static List<String> arguments(PGSimpleDataSource database, Ledger node, Path nodeDirectory) {
        String url = "jdbc:postgresql://127.0.0.1:" + database.getPortNumbers()[0] + "/" + database.getDatabaseName()
                + "?sslmode=disable";
        return arguments(url, database.getUser(), database.getPassword(), node, nodeDirectory);
    }

    public static List<String> arguments(String url, String user, String password, Ledger node, Path nodeDirectory) {
        return List.of(
                "--spring.datasource.url=" + url,
                "--spring.datasource.username=" + user,
                "--spring.datasource.password=" + password,
                "--tallystick.client.gateways="
                        + node.service(HttpGateway.class).orElseThrow().uri(),
                "--tallystick.client.chain-id=" + node.chainId(),
                "--tallystick.directory=" + nodeDirectory);
    }

    /** The caller must end the process. */
    public static Process start(List<String> arguments, int sales, Path log) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                SalesApplication.class.getName(),
                "--sales=" + sales));
        command.addAll(arguments);
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }
}
