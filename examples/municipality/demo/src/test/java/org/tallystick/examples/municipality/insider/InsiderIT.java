package org.tallystick.examples.municipality.insider;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Timeout;

/**
 * Attacks by employees and by other people with legitimate access, against real nodes over HTTP. Each must be rejected, or lead
 * to the correct value. The cases of each subject are in a class of their own, and share the {@link InsiderTown}.
 */
@Timeout(600)
class InsiderIT {
    @Nested
    class Certificates extends CertificateCases {}

    @Nested
    class Polls extends PollCases {}

    @Nested
    class Care extends MaternityCareCases {}

    @Nested
    class SpotChecks extends SpotCheckCases {}

    @Nested
    class CityPass extends CityPassCases {}

    @Nested
    class Letters extends LetterCases {}

    @Nested
    class Devices extends DeviceCases {}

    @Nested
    class ReadRights extends ReadRightsCases {}

    @Nested
    class Subjects extends SubjectCases {}
}
