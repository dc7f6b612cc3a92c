package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("architecture")
class ApiListingTest {
    @TempDir
    private Path sources;

    @Test
    void listsWhatCallersSeeInAFixedOrder() throws IOException {
        write("module-info.java", "module shop { exports shop; exports shop.internal to friend; }");
        write("shop/internal/Hidden.java", "package shop.internal; public class Hidden {}");
        write("shop/Helper.java", "package shop; class Helper { public void help() {} }");
        write("shop/Till.java", """
                package shop;
                public final class Till<T> implements AutoCloseable {
                    public void close() {}
                    @Experimental public static <K> K add(int amount, String... notes) throws Exception { return null; }
                    void open() {}
                    protected Till() {}
                    public static final int LIMIT = 3;
                    private int total;
                    public String toString() { return ""; }
                    public enum State { OPEN, CLOSED }
                    public interface Drawer { record Coin(long cents, byte[] mint) { public Coin {} } void shut(); }
                }
                """);

        assertThat(ApiListing.of(sources)).isEqualTo("""
                module shop: stable

                package shop

                final class Till<T> implements AutoCloseable
                  static final int LIMIT = 3
                  protected Till()
                  @Experimental static <K> K add(int amount, String... notes) throws Exception
                  void close()
                  interface Drawer
                    void shut()
                    record Coin(long cents, byte[] mint)
                  enum State
                    OPEN
                    CLOSED
                """);
    }

    @Test
    void showsThatAModuleOrAPackageIsExperimental() throws IOException {
        write("module-info.java", "@Experimental module shop { exports shop; }");
        write("shop/package-info.java", "@Experimental package shop;");

        assertThat(ApiListing.of(sources)).isEqualTo("module shop: experimental\n\n@Experimental package shop\n");
    }

    private void write(String file, String source) throws IOException {
        Files.createDirectories(sources.resolve(file).getParent());
        Files.writeString(sources.resolve(file), source);
    }
}
