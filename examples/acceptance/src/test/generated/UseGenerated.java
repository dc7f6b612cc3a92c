import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.DefaultApi;
import org.openapitools.client.model.ApiAddDraft;
import org.openapitools.client.model.ApiAddRecord;
import org.openapitools.client.model.ApiCircleOrDotVariant;
import org.openapitools.client.model.ApiClientRecord;
import org.openapitools.client.model.ApiContactRecord;
import org.openapitools.client.model.ApiDrawingRecord;
import org.openapitools.client.model.ApiKindChoice;
import org.openapitools.client.model.ApiLetterRecord;
import org.openapitools.client.model.ApiPayRecord;
import org.openapitools.client.model.ApiResponseRecord;
import org.openapitools.client.model.ApiSquareOption;
import org.openapitools.client.model.ApiTermsRecord;

/** Uses only what the generator made of the OpenAPI document. GeneratedClientsIT compiles and runs it. */
public final class UseGenerated {
    private static final String NUMBERS = "function delete in var let typeof await export object list string file value"
            + " json o sb prefix joiner instance builder configuration additionalProperties then xAxis toJSON"
            + " prototype isOpen constructor valueOf hasOwnProperty";

    public static void main(String[] arguments) throws Exception {
        DefaultApi api = new DefaultApi();
        ObjectMapper json = new ApiClient().getObjectMapper();

        ApiAddRecord add = new ApiAddRecord().number("7").type("book");
        ApiAddDraft draft = new ApiAddDraft().sender("11".repeat(32)).call(add);
        expectSame(true, api.prepareApiAdd(draft).getBody().contains("626f6f6b"));
        expectSame(true, api.getStatus().getHealth().getReady());

        ApiSquareOption square =
                new ApiSquareOption().type(ApiSquareOption.TypeEnum.SQUARE).size(3);
        ApiPayRecord pay = new ApiPayRecord()
                .shape(new ApiCircleOrDotVariant(square))
                .shapes(List.of(new ApiCircleOrDotVariant(square)))
                .payment(Map.of("_type", "Card", "type", "debit"));
        expectSame(pay, api.queryApiPay(pay).getValue());

        ApiResponseRecord response =
                new ApiResponseRecord().type(ApiKindChoice.fromValue("a")).kinds(List.of(ApiKindChoice.values()));
        expectSame(response, api.queryApiResponse(response).getValue());

        ApiTermsRecord terms =
                new ApiTermsRecord().day("2026-01-31").month("2026-02").term("-PT0.5S").rate("1.000000000000000001");
        expectSame(terms, api.queryApiTerms(terms).getValue());

        JsonNode drawing = json.readTree("{\"slots\":[null,{\"_type\":\"Dot\"}],\"rows\":[]}");
        ApiDrawingRecord drawn = api.queryApiDrawing(json.treeToValue(drawing, ApiDrawingRecord.class)).getValue();
        expectSame(drawing, json.<JsonNode>valueToTree(drawn));

        var members = json.createObjectNode().put("open", true);
        for (String name : NUMBERS.split(" ")) {
            members.put(name, members.size());
        }
        ApiClientRecord client = json.treeToValue(members, ApiClientRecord.class);
        expectSame(
                members, json.<JsonNode>valueToTree(api.queryApiClient(client).getValue()));
        deposit(arguments[0]);
        System.out.println("all values came back");
    }

    private static void deposit(String token) throws Exception {
        DefaultApi api = new DefaultApi(
                new ApiClient().setRequestInterceptor(request -> request.header("Authorization", "Bearer " + token)));
        String name = "Zo\u00eb \u015eahin";
        api.depositApiContact(new ApiContactRecord().name(name), null, null, null, null);
        api.depositApiLetter(new ApiLetterRecord().name(name).scan(new byte[5 << 20]), null, null, null, null);
    }

    private static void expectSame(Object sent, Object received) {
        if (!sent.equals(received)) {
            throw new AssertionError("sent " + sent + ", received " + received);
        }
    }
}
