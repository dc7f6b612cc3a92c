import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** Replaces the curl.exe of Windows, which Wine lacks. It accepts only {@code URL -H HEADER -d @FILE}. */
public final class Curl {
    public static void main(String[] args) throws IOException {
        if (args.length != 5 || !args[1].equals("-H") || !args[3].equals("-d") || !args[4].startsWith("@")) {
            throw new IllegalArgumentException(String.join(" | ", args));
        }
        HttpURLConnection http = (HttpURLConnection) URI.create(args[0]).toURL().openConnection();
        String[] header = args[2].split(": ", 2);
        http.setRequestProperty(header[0], header[1]);
        http.setDoOutput(true);
        try (OutputStream body = http.getOutputStream()) {
            Files.copy(Path.of(args[4].substring(1)), body);
        }
        try (InputStream response = http.getInputStream()) {
            response.transferTo(System.out);
        }
        System.out.println();
    }
}
