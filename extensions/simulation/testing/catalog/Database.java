package com.starrocks.toy;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Tables with fields of each sort. No annotation says that the map is saved. */
public final class Database {
    final Map<String, Table> idToTable = new TreeMap<>();
    /** Only the leader fills it. */
    final Map<String, Table> lastUsed = new TreeMap<>();
    /** One for each change, and one for all that an image holds. */
    final List<String> orders = new ArrayList<>();

    @Retention(RetentionPolicy.RUNTIME)
    @interface SerializedName {}

    static final class Table {
        @SerializedName
        String name;
        @SerializedName
        long version;
        /** Follows from the version. */
        String title;
        /** Each process counts for itself. */
        int changes;
        /** StarRocks saves a field of this name. */
        String comment;

        void setVersion(long next) {
            version = next;
            title = name + "@" + next;
        }
    }

    Table table(String name) {
        Table table = idToTable.computeIfAbsent(name, each -> new Table());
        table.name = name;
        return table;
    }

    /** A line for each table. */
    public String save() {
        StringBuilder image = new StringBuilder();
        idToTable.values().forEach(table -> image.append(table.name + " " + table.version + "\n"));
        return Catalog.has("garbledImage") ? "t1 x" : image.toString();
    }

    /** Reads what was saved. */
    public void load(String image) {
        if (Catalog.has("refusedImage")) {
            System.exit(-1);
        }
        orders.add("refresh");
        image.lines().map(line -> line.split(" ")).forEach(words -> table(words[0]).setVersion(Long.parseLong(words[1])));
    }
}
