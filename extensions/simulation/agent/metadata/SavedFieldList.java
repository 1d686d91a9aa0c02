package tabletproof;

import java.io.IOException;

/** A program for tools/savedFields.ts. */
final class SavedFieldList {
    private SavedFieldList() {}

    /** Prints the saved fields of the frontend on the class path. */
    public static void main(String[] words) throws IOException, ClassNotFoundException {
        for (String type : Listing.types()) {
            if (type.startsWith(Hooks.OWN) && !type.contains("/thrift/")) {
                print(type.replace('/', '.'));
            }
        }
    }

    private static void print(String type) throws ClassNotFoundException {
        try {
            Persistence.slotsIn(Frontend.type(type)).stream().filter(slot -> slot.isSaved)
                    .forEach(slot -> System.out.println(slot.name));
        } catch (LinkageError e) {
            // A connector may need an optional library.
        }
    }
}
