package org.tallystick.cli.internal.console;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** The encodings of arguments and console output on Windows, where Java uses legacy code pages for both. */
public final class WindowsText {
    /** The variable in which a launcher repeats its arguments as they were typed. Java reads variables as Unicode. */
    public static final String ARGUMENTS_VARIABLE = "TALLYSTICK_ARGUMENTS";

    private WindowsText() {}

    /** Returns the code page in which {@code java.exe} reads its arguments and argument files. */
    public static Charset systemCodePage() {
        return Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    }

    /**
     * Returns the arguments as they were typed. {@code java.exe} silently replaces a character that the code page lacks with a
     * similar one. Otherwise its arguments are kept, since it has also expanded their wildcards.
     */
    public static String[] arguments(String[] decoded, Map<String, String> environment, Charset codePage) {
        String typed = environment.getOrDefault(ARGUMENTS_VARIABLE, "");
        return codePage.newEncoder().canEncode(typed) ? decoded : split(typed).toArray(String[]::new);
    }

    /** Splits a command line by the rules of Microsoft's C runtime. */
    static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean isInWord = false;
        boolean isQuoted = false;
        int backslashes = 0; // at the end of the word
        int index = 0;
        while (index < line.length()) {
            char next = line.charAt(index++);
            boolean isSeparator = !isQuoted && (next == ' ' || next == '\t');
            if (next == '"') {
                word.setLength(word.length() - (backslashes + 1) / 2); // before a quote, a pair stands for one
                if (backslashes % 2 == 1) {
                    word.append('"');
                } else if (isQuoted && line.startsWith("\"", index)) {
                    word.append(line.charAt(index++));
                } else {
                    isQuoted = !isQuoted;
                }
            } else if (!isSeparator) {
                word.append(next);
            } else if (isInWord) {
                words.add(word.toString());
                word.setLength(0);
            }
            isInWord = !isSeparator;
            backslashes = next == '\\' ? backslashes + 1 : 0;
        }
        if (isInWord) {
            words.add(word.toString());
        }
        return words;
    }

    /**
     * Returns the console's code page for a stream that is a console, and UTF-8 for a file or pipe. For the latter, Java 17 and
     * 18 name no encoding, and later versions repeat {@code native.encoding}.
     *
     * @param stream {@code stdout} or {@code stderr}
     */
    static Charset outputCharset(String stream, Properties system) {
        String name = system.getProperty(stream + ".encoding", system.getProperty("sun." + stream + ".encoding"));
        boolean isConsole = name != null && !name.equals(system.getProperty("native.encoding"));
        return isConsole && Charset.isSupported(name) ? Charset.forName(name) : StandardCharsets.UTF_8;
    }
}
