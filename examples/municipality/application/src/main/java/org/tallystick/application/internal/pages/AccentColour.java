package org.tallystick.application.internal.pages;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/**
 * The colour of links and buttons, with the contrast that WCAG 2 requires of text at level AA.
 *
 * @param rgb 8 bits for each of red, green and blue
 */
public record AccentColour(int rgb) {
    private static final double MIN_CONTRAST = 4.5;
    private static final int WHITE = 0xffffff;
    private static final int BLACK = 0;
    private static final int MIXING_STEPS = 20;

    /** The backgrounds in the gateway's page.css: page, card, and the three tones of a note. */
    static final List<Integer> LIGHT_BACKGROUNDS = List.of(0xf5f4f0, WHITE, 0xe1f2e8, 0xfdf0d0, 0xfce4e0);

    static final List<Integer> DARK_BACKGROUNDS = List.of(0x121716, 0x1b2220, 0x16372b, 0x3e3213, 0x46211c);

    /** Parses {@code #rrggbb}; throws {@link IllegalArgumentException}, naming a darker shade, if it is too light. */
    public static AccentColour forLightPages(String typed) {
        return parse(typed).requireContrast(LIGHT_BACKGROUNDS, BLACK);
    }

    /** Parses {@code #rrggbb}; throws {@link IllegalArgumentException}, naming a lighter tint, if it is too dark. */
    public static AccentColour forDarkPages(String typed) {
        return parse(typed).requireContrast(DARK_BACKGROUNDS, WHITE);
    }

    private static AccentColour parse(String typed) {
        if (!typed.matches("#\\p{XDigit}{6}")) {
            throw new IllegalArgumentException("a colour is # and six hexadecimal digits, such as #154273");
        }
        return new AccentColour(HexFormat.fromHexDigits(typed.substring(1)));
    }

    /** Returns the nearest tint that is legible on dark pages. */
    public AccentColour tintForDarkPages() {
        return legibleOn(DARK_BACKGROUNDS, WHITE);
    }

    /** Returns the colour as {@code #rrggbb}. */
    public String hex() {
        return "#" + HexFormat.of().toHexDigits(rgb).substring(2);
    }

    private AccentColour requireContrast(List<Integer> backgrounds, int towards) {
        double contrast = contrastOn(backgrounds);
        if (contrast < MIN_CONTRAST) {
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "its contrast with the pages is %.1f:1, and text needs %.1f:1; use %s, for example",
                    Math.floor(contrast * 10) / 10,
                    MIN_CONTRAST,
                    legibleOn(backgrounds, towards).hex()));
        }
        return this;
    }

    private AccentColour legibleOn(List<Integer> backgrounds, int towards) {
        for (int step = 0; step < MIXING_STEPS; step++) {
            AccentColour mixed = mixedWith(towards, step);
            if (mixed.contrastOn(backgrounds) >= MIN_CONTRAST) {
                return mixed;
            }
        }
        return new AccentColour(towards);
    }

    private AccentColour mixedWith(int other, int step) {
        int mixed = 0;
        for (int shift = 0; shift < 24; shift += 8) {
            int own = channel(rgb, shift);
            mixed |= (own + (channel(other, shift) - own) * step / MIXING_STEPS) << shift;
        }
        return new AccentColour(mixed);
    }

    /** Returns the lowest contrast ratio. */
    double contrastOn(List<Integer> backgrounds) {
        return backgrounds.stream()
                .mapToDouble(background -> (luminance(rgb) + 0.05) / (luminance(background) + 0.05))
                .map(ratio -> Math.max(ratio, 1 / ratio))
                .min()
                .orElseThrow();
    }

    /** Relative luminance, as WCAG 2 defines it. */
    private static double luminance(int rgb) {
        return 0.2126 * linear(channel(rgb, 16)) + 0.7152 * linear(channel(rgb, 8)) + 0.0722 * linear(channel(rgb, 0));
    }

    private static double linear(int channel) {
        double share = channel / 255.0;
        return share <= 0.04045 ? share / 12.92 : Math.pow((share + 0.055) / 1.055, 2.4);
    }

    private static int channel(int rgb, int shift) {
        return (rgb >> shift) & 0xff;
    }
}
