package org.tallystick.testkit.fees;

import org.tallystick.contract.RecordContract;

/** A small class whose settings have 8⁸ numbers when they are written out. */
public final class Overgrown extends RecordContract {
    public record Tree(Trunk a, Trunk b, Trunk c, Trunk d, Trunk e, Trunk f, Trunk g, Trunk h) {}

    public record Trunk(Bough a, Bough b, Bough c, Bough d, Bough e, Bough f, Bough g, Bough h) {}

    public record Bough(Branch a, Branch b, Branch c, Branch d, Branch e, Branch f, Branch g, Branch h) {}

    public record Branch(Twig a, Twig b, Twig c, Twig d, Twig e, Twig f, Twig g, Twig h) {}

    public record Twig(Leaf a, Leaf b, Leaf c, Leaf d, Leaf e, Leaf f, Leaf g, Leaf h) {}

    public record Leaf(Vein a, Vein b, Vein c, Vein d, Vein e, Vein f, Vein g, Vein h) {}

    public record Vein(Cell a, Cell b, Cell c, Cell d, Cell e, Cell f, Cell g, Cell h) {}

    public record Cell(int a, int b, int c, int d, int e, int f, int g, int h) {}

    public Overgrown(Tree settings) {
        super("overgrown", 1, settings);
    }
}
