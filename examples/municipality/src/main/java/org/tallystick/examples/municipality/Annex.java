package org.tallystick.examples.municipality;

import java.util.List;
import org.tallystick.model.Hash;

/**
 * One module's dossiers about a family.
 *
 * @param isOpen whether they include a request, question or complaint awaiting the town's response
 * @param isCommon whether they also refer to other families, so another order may erase them first
 */
public record Annex(List<Hash> dossiers, boolean isOpen, boolean isCommon) {}
