package org.tallystick.benchmarks.lab;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An SVG line chart with a legend; each series has its own colour and markers. Linear axes start at 0. Limits are drawn as
 * dashed horizontal lines, the first one darkest.
 */
public final class Chart {
    private static final int WIDTH = 720;
    private static final int HEIGHT = 420;
    private static final int PANEL_HEIGHT = 260;
    private static final int LEFT = 80;
    private static final int RIGHT = 200;
    private static final int TOP = 44;
    private static final int BOTTOM = 56;

    /** Draws the legend entry as a dot, for a single-point series. */
    private static final String DOT =
            " stroke-linecap=\"round\" stroke-dasharray=\"0 99\" stroke-dashoffset=\"-12\" style=\"stroke-width:7\"";

    private static final String[] COLOURS = {
        "#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000", "#8c564b"
    };

    private record Point(double across, double up) {}

    private final String title;
    private final String across;
    private final String up;
    private final Map<String, List<Point>> lines = new TreeMap<>();

    private final Map<String, Double> limits = new LinkedHashMap<>();
    private int canvasHeight = HEIGHT;
    private boolean logarithmicX;
    private boolean logarithmicY;
    private boolean inOrder;
    private Axis x = Axis.of(1, 1, false);
    private Axis y = Axis.of(1, 1, false);

    /** Creates an empty chart with the given axis labels. */
    public Chart(String title, String across, String up) {
        this.title = title;
        this.across = across;
        this.up = up;
    }

    /** Adds a point to a series, creating the series if necessary. */
    public void add(String line, double across, double up) {
        lines.computeIfAbsent(line, unused -> new ArrayList<>()).add(new Point(across, up));
    }

    /** Draws a horizontal line at the given value; does nothing for 0. */
    public void limit(String name, double height) {
        if (height > 0) {
            limits.put(name, height);
        }
    }

    /** Selects logarithmic axes. */
    public Chart logarithmic(boolean newAcross, boolean newUp) {
        logarithmicX = newAcross;
        logarithmicY = newUp;
        return this;
    }

    /** Connects the points of a series in insertion order instead of from left to right. */
    Chart inOrder() {
        inOrder = true;
        return this;
    }

    String title() {
        return title;
    }

    /** Renders charts above one another as one document. They stay at the reduced height. */
    public static String stacked(String description, List<Chart> panels) {
        StringBuilder svg = new StringBuilder(String.format(
                Locale.ROOT,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">%n",
                WIDTH,
                PANEL_HEIGHT * panels.size(),
                escape(description)));
        for (int i = 0; i < panels.size(); i++) {
            panels.get(i).canvasHeight = PANEL_HEIGHT;
            String place =
                    "<svg y=\"" + i * PANEL_HEIGHT + "\" width=\"" + WIDTH + "\" height=\"" + PANEL_HEIGHT + "\"";
            svg.append(panels.get(i).svg().replaceFirst("<svg", place));
        }
        return svg.append("</svg>\n").toString();
    }

    /** Renders the chart as a standalone document of 720 by 420 units. */
    public String svg() {
        TreeSet<Double> allX = new TreeSet<>();
        TreeSet<Double> allY = new TreeSet<>(limits.values());
        for (List<Point> line : lines.values()) {
            line.forEach(point -> allX.add(point.across()));
            line.forEach(point -> allY.add(point.up()));
        }
        x = inOrder ? axis(allX, logarithmicX).rounded() : axis(allX, logarithmicX);
        y = axis(allY, logarithmicY).rounded();
        StringBuilder svg = new StringBuilder();
        svg.append(String.format(
                Locale.ROOT,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\""
                        + " font-family=\"sans-serif\" font-size=\"12\">%n<rect width=\"100%%\" height=\"100%%\""
                        + " fill=\"#fff\"/>%n",
                WIDTH,
                canvasHeight,
                escape(title)));
        text(svg, LEFT, 24, "start", 15, title);
        text(svg, (LEFT + WIDTH - RIGHT) / 2.0, canvasHeight - 12, "middle", 12, across);
        text(svg, LEFT, TOP - 6, "start", 11, up);
        for (double value : inOrder ? y.fineTicks() : y.ticks()) {
            horizontalLine(svg, value, "#ddd", "");
            text(svg, LEFT - 8, toPixelY(value) + 4, "end", 11, number(value));
        }
        for (double value : allX.size() <= 8 && !logarithmicX && !inOrder ? new ArrayList<>(allX) : x.ticks()) {
            text(svg, toPixelX(value), canvasHeight - BOTTOM + 18, "middle", 11, number(value));
        }
        int index = 0;
        for (Map.Entry<String, Double> limit : limits.entrySet()) {
            String dashes = " stroke-dasharray=\"" + (2 + 4 * index) + " 3\"";
            String colour = index == 0 ? "#222" : "#999";
            horizontalLine(svg, limit.getValue(), colour, dashes);
            legend(svg, index++, colour, dashes, limit.getKey() + ", " + number(limit.getValue()));
        }
        for (Map.Entry<String, List<Point>> line : lines.entrySet()) {
            draw(svg, line.getKey(), inOrder ? line.getValue() : leftToRight(line.getValue()), index - limits.size());
            String stroke = line.getValue().size() == 1 ? DOT : dashes(index - limits.size());
            legend(svg, index, colour(index - limits.size()), stroke, line.getKey());
            index++;
        }
        return svg.append("</svg>\n").toString();
    }

    /** If several points have the same x value, the last one is used. */
    private static List<Point> leftToRight(List<Point> points) {
        Map<Double, Point> byPlace = new TreeMap<>();
        points.forEach(point -> byPlace.put(point.across(), point));
        return List.copyOf(byPlace.values());
    }

    private static Axis axis(NavigableSet<Double> values, boolean logarithmic) {
        NavigableSet<Double> positive = values.tailSet(0.0, false);
        double least = positive.isEmpty() ? 1 : positive.first();
        return Axis.of(least, positive.isEmpty() ? 1e-9 : positive.last(), logarithmic);
    }

    private void horizontalLine(StringBuilder svg, double height, String colour, String dashes) {
        svg.append(String.format(
                Locale.ROOT,
                "<line x1=\"%d\" y1=\"%.1f\" x2=\"%d\" y2=\"%.1f\" stroke=\"%s\"%s/>%n",
                LEFT,
                toPixelY(height),
                WIDTH - RIGHT,
                toPixelY(height),
                colour,
                dashes));
    }

    private static String colour(int index) {
        return COLOURS[index % COLOURS.length];
    }

    private static String dashes(int index) {
        return index < COLOURS.length ? "" : " stroke-dasharray=\"5 3\"";
    }

    private void draw(StringBuilder svg, String name, List<Point> points, int index) {
        StringBuilder path = new StringBuilder();
        points.forEach(point ->
                path.append(String.format(Locale.ROOT, "%.1f,%.1f ", toPixelX(point.across()), toPixelY(point.up()))));
        svg.append(String.format(
                Locale.ROOT,
                "<polyline fill=\"none\" stroke=\"%s\" stroke-width=\"2\"%s points=\"%s\"/>%n",
                colour(index),
                dashes(index),
                path.toString().trim()));
        if (points.size() <= 12) {
            points.forEach(point -> svg.append(String.format(
                    Locale.ROOT,
                    "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3.5\" fill=\"%s\"><title>%s: %s at %s</title></circle>%n",
                    toPixelX(point.across()),
                    toPixelY(point.up()),
                    colour(index),
                    escape(name),
                    number(point.up()),
                    number(point.across()))));
        }
    }

    private static void legend(StringBuilder svg, int index, String colour, String dashes, String name) {
        double at = TOP + 8 + 20.0 * index;
        svg.append(String.format(
                Locale.ROOT,
                "<line x1=\"%d\" y1=\"%.1f\" x2=\"%d\" y2=\"%.1f\" stroke=\"%s\" stroke-width=\"3\"%s/>%n",
                WIDTH - RIGHT + 16,
                at,
                WIDTH - RIGHT + 40,
                at,
                colour,
                dashes));
        text(svg, WIDTH - RIGHT + 46, at + 4, "start", 11, name);
    }

    private double toPixelX(double value) {
        return LEFT + x.position(value) * (WIDTH - LEFT - RIGHT);
    }

    private double toPixelY(double value) {
        return canvasHeight - BOTTOM - y.position(value) * (canvasHeight - TOP - BOTTOM);
    }

    private static String number(double value) {
        if (value == Math.rint(value) && Math.abs(value) < 1e9) {
            return String.format(Locale.ROOT, "%,d", (long) value);
        }
        return String.format(Locale.ROOT, value < 1 ? "%.3f" : "%.1f", value);
    }

    private static void text(StringBuilder svg, double x, double y, String anchor, int size, String text) {
        svg.append(String.format(
                Locale.ROOT,
                "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\" font-size=\"%d\">%s</text>%n",
                x,
                y,
                anchor,
                size,
                escape(text)));
    }

    static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
