package org.tallystick.gateway.internal.request;

import java.util.List;
import java.util.function.Consumer;
import org.tallystick.codec.MalformedException;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.model.Bytes;

/** The two kinds of form in which the gateway takes files. The documented rejection is an {@link HttpProblem}. */
public final class FormCases {
    private static final int MAX_PARTS = 8;

    private FormCases() {}

    public static List<FuzzCase> all(Bytes json) {
        String multipart =
                "--b\r\nContent-Disposition: form-data; name=\"value\"\r\nContent-Type: application/json\r\n\r\n"
                        + json.toUtf8()
                        + "\r\n--b\r\nContent-Disposition: form-data; name=file; filename=a\r\n\r\nabc\r\n--b--";
        return List.of(
                form(
                        "multipart form",
                        multipart,
                        input -> MultipartForm.parse("multipart/form-data; boundary=b", input, MAX_PARTS)),
                form(
                        "JSON form",
                        "{\"value\": " + json.toUtf8() + ", \"file\": \"YW\\/j\"}",
                        input -> JsonForm.parse(input.toArray(), MAX_PARTS, "file"::equals)));
    }

    private static FuzzCase form(String name, String seed, Consumer<Bytes> parser) {
        return FuzzCase.of(name, List.of(Bytes.utf8(seed)), input -> {
            try {
                parser.accept(input);
            } catch (HttpProblem problem) {
                throw new MalformedException(problem.getMessage(), problem);
            }
        });
    }
}
