package org.tallystick.gateway.internal.routes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.api.Ledger;
import org.tallystick.api.Preview;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.registry.RegistryContract.UploadPart;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.MultipartForm.FormPart;
import org.tallystick.gateway.internal.response.Documents.JarForm;
import org.tallystick.gateway.internal.response.Documents.PackageList;
import org.tallystick.gateway.internal.response.Documents.PackagedCode;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.ContractJar;
import org.tallystick.internal.code.InvalidCodeException;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;

/**
 * Packages a governor's jar as releasable contract code, and reviews it. Nothing is stored or submitted to the ledger.
 *
 * <p>Packaging runs the constructors of the jar's contracts, after the check and under the execution limiter. So the route serves one
 * account only: the governor whose approval this node takes as consent to run code anyway.
 */
public final class PackageRoute {
    public static final String PATH = "/v1/packages";

    /** The maximum request size. */
    public static final int MAX_BODY_BYTES = 8 << 20;

    private static final int MAX_CONTRACTS = 16;
    private static final String JAR = "jar";
    private static final String SETTINGS = "settings";

    private final Ledger ledger;

    public PackageRoute(Ledger ledger) {
        this.ledger = ledger;
    }

    public Route route() {
        return Route.post(PATH)
                .id("packageJar")
                .summary("The code of the contracts in a jar, with its review; only for this node's own governor")
                .query("language", "compare")
                .accepts(JarForm.class)
                .access(RouteAccess.SIGNED_IN_CLIENT)
                .on(RouteWorker.PACKAGING)
                .respondJson(PackageList.class, this::packageJar);
    }

    private PackageList packageJar(AuthorizedRequest request) throws MalformedException {
        requireOwnGovernor(request.reader().orElseThrow());
        Locale language = ReleaseRoutes.languageOf(request);
        Optional<ContractCode> compared =
                request.parameters().find("compare").map(Hash::fromHex).map(hash -> ReleaseRoutes.code(ledger, hash));
        Map<String, FormPart> form = request.takeForm(2);
        if (!form.containsKey(JAR) || !Set.of(JAR, SETTINGS).containsAll(form.keySet())) {
            throw HttpProblem.malformed("the form must have the part jar, and may have the part settings");
        }
        List<String> problems = new ArrayList<>();
        List<PackagedCode> packaged = new ArrayList<>();
        List<ContractCode> inJar = codeIn(form, compared.map(ContractCode::mainClass), problems);
        List<Preview.CodeReview> reviews =
                ledger.governance().review(inJar, language).join();
        for (int i = 0; i < inJar.size(); i++) {
            ContractCode code = inJar.get(i);
            packaged.add(new PackagedCode(
                    ReleaseRoutes.document(reviews.get(i), Optional.of(code)),
                    compared.map(ofLedger -> ofLedger.differencesFrom(code)),
                    compared.isPresent() ? Optional.empty() : Optional.of(code.encode())));
        }
        int partBytes = UploadPart.maxBytesFor(ledger.config().parameters());
        return new PackageList(packaged, problems, partBytes);
    }

    private void requireOwnGovernor(AccountId reader) {
        boolean governs = ledger.config()
                .governance()
                .flatMap(governance -> governance.find(reader))
                .isPresent();
        if (!governs || !ledger.governance().ownGovernor().equals(Optional.of(reader))) {
            throw new HttpProblem(
                    ProblemType.NOT_OWN_GOVERNOR,
                    "packaging runs the jar's constructors, so a node does it only for its own governor");
        }
    }

    /**
     * Returns the code of each contract that can be packaged; errors for the others are added to {@code problems}.
     *
     * @param only if present, the only main class to package
     */
    private static List<ContractCode> codeIn(Map<String, FormPart> form, Optional<String> only, List<String> problems)
            throws MalformedException {
        ContractJar jar;
        Map<String, String> settings = new HashMap<>();
        try {
            jar = ContractJar.read(form.get(JAR).content());
            if (form.containsKey(SETTINGS)) {
                JsonNode json = JsonText.parse(form.get(SETTINGS).content().toArray());
                json.members()
                        .forEach((name, fields) ->
                                settings.put(jar.contract(name), JsonText.compact(JsonText.valueOf(fields))));
            }
        } catch (InvalidCodeException e) {
            problems.addAll(e.problems());
            return List.of();
        }
        List<String> mainClasses = only.map(List::of).orElse(jar.contracts());
        if (mainClasses.size() > MAX_CONTRACTS) {
            problems.add(
                    "the jar has " + mainClasses.size() + " contracts; at most " + MAX_CONTRACTS + " are packaged");
            return List.of();
        }
        List<ContractCode> codes = new ArrayList<>();
        for (String mainClass : mainClasses) {
            try {
                codes.add(CodePackager.ofJar(jar, mainClass, Optional.ofNullable(settings.get(mainClass))));
            } catch (InvalidCodeException e) {
                String simpleName = mainClass.substring(mainClass.lastIndexOf('.') + 1);
                e.problems()
                        .forEach(problem -> problems.add(
                                problem.startsWith(simpleName + ".java") ? problem : simpleName + ": " + problem));
            }
        }
        return codes;
    }
}
