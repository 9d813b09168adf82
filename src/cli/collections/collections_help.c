/* SPDX-License-Identifier: Apache-2.0 */
/* The help of the subcommands of `collections`. */
#include "cli/command_table.h"

/* clang-format off */
#define CLASSES {.name = "grouping", .help = "name or number of the grouping; by default, the " \
                                             "newest of --classes-from, or else the first"}
#define AS_CLASSES {.name = "grouping", .help = "take the classes from this grouping's groups"}

const struct ica_command_info ica_collections_subcommands[] = {
    {.name = "list", .summary = "list the collections",
     .usage = {"[OPTION]..."},
     .text = "Lists the collections.\n",
     .examples = "  image-cluster-ai collections list\n"
                 "  # List the collections of a running server\n"
                 "  image-cluster-ai collections list --server http://nas:8001 --key-file key.txt\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"},
                 {.name = "collections"}, {.name = "server"}, {.name = "key-file"}}},

    {.name = "add", .summary = "create a collection from a folder",
     .usage = {"[OPTION]... DIR"},
     .text = "Embeds and groups the images in DIR and its subfolders, and saves the result as\n"
             "a collection.\n",
     .examples = "  image-cluster-ai collections add ~/Pictures --name family\n"
                 "  # Group by trip and occasion, with names in Portuguese\n"
                 "  image-cluster-ai collections add ~/Pictures --strategy events --language pt\n",
     .options = {{.name = "name", .help = "name of the collection; by default, the folder's name"},
                 {.name = "exclude"}, {.name = "faces"}, {.name = "read-text"},
                 {.name = "by"}, {.name = "subject"}, {.name = "into"}, {.name = "vocabulary"},
                 {.name = "strategy", .help = "clustering algorithm; auto needs no tuning, and "
                                              "events groups by date and place"},
                 {.name = "clusters"}, {.name = "granularity"}, {.name = "language"},
                 {.name = "embeddings"}, {.name = "collections"}, {.name = "quiet"}}},

    {.name = "update", .summary = "pick up new, changed and deleted files",
     .usage = {"[OPTION]... COLLECTION..."},
     .text = "Scans the folder of each collection, embeds new and changed images, and updates\n"
             "the groups. Your corrections are kept.\n",
     .examples = "  image-cluster-ai collections update family\n"
                 "  # Confirm that most of the files were deleted on purpose\n"
                 "  image-cluster-ai collections update family --forget-missing\n",
     .options = {{.name = "forget-missing"}, {.name = "exclude"}, {.name = "server"},
                 {.name = "faces"}, {.name = "read-text"}, {.name = "quiet"}}},

    {.name = "relocate", .summary = "point a collection at its moved folder",
     .usage = {"[OPTION]... COLLECTION DIR"},
     .text = "Tells a collection that its folder is now DIR, and updates it. Your corrections\n"
             "are kept.\n",
     .examples = "  image-cluster-ai collections relocate family /media/disk/Pictures\n",
     .options = {{.name = "server"}, {.name = "quiet"}}},

    {.name = "show", .summary = "print or export the groups",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Prints the groups of a collection, or exports them as data, a gallery or\n"
             "folders.\n",
     .examples = "  image-cluster-ai collections show family\n"
                 "  # Export for a spreadsheet\n"
                 "  image-cluster-ai collections show family -f csv > groups.csv\n"
                 "  # Copy the photos into one folder per group\n"
                 "  image-cluster-ai collections show family --copy-to sorted/\n"
                 "  # Write a gallery that any web server can host\n"
                 "  image-cluster-ai collections show family --gallery site/ --skip-screenshots\n",
     .options = {{.name = "grouping"},
                 {.name = "format", .help = "output format: table, json, ndjson, csv, "
                                            "csv-excel, html, coco or fiftyone"},
                 {.name = "gallery"}, {.name = "copy-to"}, {.name = "link-to"},
                 {.name = "describe-images"}, {.name = "skip-screenshots"}, {.name = "server"}}},

    {.name = "search", .summary = "find images by text or by an example image",
     .usage = {"[OPTION]... COLLECTION [TEXT|IMAGE]"},
     .text = "Finds the images that best match TEXT, which can include dates and places, or\n"
             "that look most like IMAGE. IMAGE is a path within the collection's folder.\n"
             "With --favourite or --media alone, lists those images by date.\n",
     .examples = "  image-cluster-ai collections search family \"beach in Portugal 2024\"\n"
                 "  # Find similar images\n"
                 "  image-cluster-ai collections search family 2024/IMG_1414.JPG -n 5\n",
     .options = {{.name = "limit"}, {.name = "weaker"}, {.name = "threshold"},
                 {.name = "favourite"}, {.name = "media"},
                 {.name = "language", .help = "language of the query, if it is ambiguous"},
                 {.name = "format", .help = "output format: table, json or csv"},
                 {.name = "server"}}},

    {.name = "albums", .summary = "list, edit and export albums",
     .usage = {"[OPTION]... COLLECTION [ACTION]"},
     .text = "An album is a named, ordered list of photos; a photo can be in many. ALBUM is a\n"
             "name or a number, and adding to a new name makes the album. IMAGE is a file or\n"
             "folder within the collection's folder. `collections undo` takes a change back.\n"
             "Without ACTION, lists the albums. ACTION is one of:\n"
             "\n"
             "  show ALBUM               list or export its photos\n"
             "  suggest ALBUM            list similar photos that are not in it\n"
             "  add ALBUM IMAGE...       append these photos, or those of a folder by date\n"
             "  add-group ALBUM GROUP    append a group or event, by date\n"
             "  add-person ALBUM PERSON  append a person's photos, by date\n"
             "  add-search ALBUM TEXT    append the matches of a search, up to --limit\n"
             "  order ALBUM IMAGE...     put these photos first; the first one is the cover\n"
             "  remove ALBUM IMAGE...    take these photos out of it\n"
             "  rename ALBUM NAME        rename it\n"
             "  delete ALBUM             delete it, but none of its photos\n",
     .examples = "  image-cluster-ai collections albums family add-group Lisbon 3\n"
                 "  image-cluster-ai collections albums family add-search Cakes \"birthday cake\"\n"
                 "  image-cluster-ai collections albums family show Lisbon --gallery lisbon.html\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"},
                 {.name = "gallery"},
                 {.name = "copy-to", .help = "copy the album into a folder below DIR (new or empty)"},
                 {.name = "link-to"}, {.name = "numbered"}, {.name = "skip-screenshots"},
                 {.name = "grouping"}, {.name = "limit"}, {.name = "server"}}},

    {.name = "people", .summary = "list, export and correct the people in the photos",
     .usage = {"[OPTION]... COLLECTION [ACTION]"},
     .text = "Lists the people of a collection whose faces are on; `-` marks hidden ones.\n"
             "PERSON is a number or a name, and IMAGE a path within the collection's folder.\n"
             "`collections undo` takes a correction back. ACTION is one of:\n"
             "\n"
             "  images PERSON           list the person's photos\n"
             "  name PERSON NAME        name the person; \"\" removes the name\n"
             "  merge PERSON OTHER      OTHER is the same person\n"
             "  remove PERSON IMAGE...  these photos do not show the person\n"
             "  hide PERSON             leave the person out of the page and of exports\n"
             "  unhide PERSON           show the person again\n"
             "  cover PERSON IMAGE      choose the photo that stands for the person\n",
     .examples = "  image-cluster-ai collections update family --faces on\n"
                 "  image-cluster-ai collections people family\n"
                 "  image-cluster-ai collections people family name 3 Ana\n"
                 "  image-cluster-ai collections people family --copy-to people/\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"},
                 {.name = "copy-to", .help = "copy the photos into DIR (new or empty), one "
                                             "folder per person"},
                 {.name = "link-to"}}},

    {.name = "duplicates", .summary = "list near-duplicates and which copy to keep",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Lists each set of near-duplicates, with the copies to keep and why. Nothing is\n"
             "ever deleted.\n",
     .examples = "  image-cluster-ai collections duplicates family\n"
                 "  # Move the redundant copies out of the folder, then undo that\n"
                 "  image-cluster-ai collections duplicates family --move-rest ~/duplicates\n"
                 "  image-cluster-ai collections duplicates family --move-back ~/duplicates\n",
     .options = {{.name = "rest"}, {.name = "move-rest"}, {.name = "move-back"},
                 {.name = "include-albums"}, {.name = "move-catalogued"},
                 {.name = "format", .help = "output format: table, json or csv"}}},

    {.name = "bursts", .summary = "list bursts and the best shot of each",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Lists shots of one scene that were taken seconds apart, and marks the best of\n"
             "each burst.\n",
     .examples = "  image-cluster-ai collections bursts family\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"},
                 {.name = "server"}}},

    {.name = "clean-up", .summary = "set aside duplicates, bursts and bad shots",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Summarises the photos that you set aside, on the web page or with --accept.\n"
             "Files stay in place until you use --move-to, and nothing is ever deleted.\n",
     .examples = "  image-cluster-ai collections clean-up family\n"
                 "  # Accept what is certain, move it out of the folder, then undo the move\n"
                 "  image-cluster-ai collections clean-up family --accept all\n"
                 "  image-cluster-ai collections clean-up family --move-to ~/set-aside\n"
                 "  image-cluster-ai collections clean-up family --move-back ~/set-aside\n",
     .options = {{.name = "accept"}, {.name = "include-uncertain"},
                 {.name = "move-to"}, {.name = "move-back"}, {.name = "move-catalogued"},
                 {.name = "format", .help = "output format: table, json or csv"}}},

    {.name = "issues", .summary = "list blurred, dark, blank and foreign images",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Lists the images that have a quality flag, such as blurred, dark, blank or\n"
             "foreign (unlike the rest of the collection).\n",
     .examples = "  image-cluster-ai collections issues family\n"
                 "  image-cluster-ai collections issues dataset --flag blurred,blank -f csv > issues.csv\n",
     .options = {{.name = "flag"}, {.name = "format", .help = "output format: table, json or csv"},
                 {.name = "server"}}},

    {.name = "outliers", .summary = "list the images that fit their groups least",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Lists the images by how likely they are misplaced; from 0.3 one is worth a look.\n"
             "Foreign and blank images lead the list. Those that you moved are left out.\n",
     .examples = "  image-cluster-ai collections outliers dataset -n 50\n",
     .options = {{.name = "limit"}, {.name = "grouping"},
                 {.name = "threshold", .help = "minimum score"},
                 {.name = "format", .help = "output format: table, json or csv"},
                 {.name = "server"}}},

    {.name = "labels", .summary = "find mislabelled images",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Treats each image's folder as its label. Reports how well the groups agree with\n"
             "the labels, and lists the possibly mislabelled images still to be reviewed.\n",
     .examples = "  image-cluster-ai collections labels dataset\n"
                 "  image-cluster-ai collections labels dataset -f csv > mislabelled.csv\n",
     .options = {{.name = "limit"}, {.name = "grouping"},
                 {.name = "format", .help = "output format: table, json or csv"}}},

    {.name = "relabel", .summary = "correct or confirm the class of images",
     .usage = {"[OPTION]... COLLECTION CLASS IMAGE..."},
     .text = "Gives images a class, which may be new, for `collections export`. IMAGE is a\n"
             "path within the collection's folder. No file is moved.\n",
     .examples = "  image-cluster-ai collections relabel dataset dog train/cat/17.jpg\n",
     .options = {{.name = "server"}}},

    {.name = "exclude", .summary = "leave images out of every export",
     .usage = {"[OPTION]... COLLECTION IMAGE..."},
     .text = "Sets images aside, so that exports leave them out. No file is moved.\n",
     .examples = "  image-cluster-ai collections exclude dataset train/cat/blank.png\n",
     .options = {{.name = "server"}}},

    {.name = "include", .summary = "bring back excluded images",
     .usage = {"[OPTION]... COLLECTION IMAGE..."},
     .text = "Brings back images that were excluded or set aside.\n",
     .examples = "  image-cluster-ai collections include dataset train/cat/blank.png\n",
     .options = {{.name = "server"}}},

    {.name = "leaks", .summary = "list near-duplicates that cross dataset splits",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Lists the images that have a near-duplicate in another split. Splits are\n"
             "folders such as train, val and test.\n",
     .examples = "  image-cluster-ai collections leaks dataset\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"}}},

    {.name = "export", .summary = "export the dataset with its corrected labels",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Exports the images by split and class, with your corrections. The table counts\n"
             "the images of each class.\n",
     .examples = "  image-cluster-ai collections export dataset --drop-leaks --copy-to clean/\n"
                 "  image-cluster-ai collections export dataset --split val -f coco > val.json\n",
     .options = {{.name = "format", .help = "output format: table, json, csv, coco or fiftyone"},
                 {.name = "copy-to", .help = "copy the images to DIR/SPLIT/CLASS (new or empty)"},
                 {.name = "link-to"}, {.name = "split"}, {.name = "drop-leaks"},
                 {.name = "drop-duplicates"}, AS_CLASSES}},

    {.name = "changes", .summary = "list how the export differs from the folders",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Lists the images that `collections export` relabels or omits when it is given\n"
             "the same options.\n",
     .examples = "  image-cluster-ai collections changes dataset --drop-leaks -f csv > changes.csv\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"}, {.name = "split"},
                 {.name = "drop-leaks"}, {.name = "drop-duplicates"}, AS_CLASSES}},

    {.name = "rename", .summary = "rename a group",
     .usage = {"[OPTION]... COLLECTION GROUP NAME"},
     .text = "Renames a group. GROUP is its name, or its number in `collections show`.\n",
     .examples = "  image-cluster-ai collections rename family 3 \"Anna's birthday\"\n",
     .options = {{.name = "grouping"}, {.name = "server"}}},

    {.name = "merge", .summary = "merge groups",
     .usage = {"[OPTION]... COLLECTION GROUP GROUP..."},
     .text = "Merges two or more groups. GROUP is a name, or a number in `collections show`.\n",
     .examples = "  image-cluster-ai collections merge family 3 7 12\n",
     .options = {{.name = "grouping"}, {.name = "server"}}},

    {.name = "move", .summary = "move images to another group",
     .usage = {"[OPTION]... COLLECTION GROUP IMAGE..."},
     .text = "Moves images to GROUP, which is a name or a number in `collections show`. IMAGE\n"
             "is a path within the collection's folder. No file is moved.\n",
     .examples = "  image-cluster-ai collections move family Beaches 2024/IMG_1414.JPG\n",
     .options = {{.name = "grouping"}, {.name = "server"}}},

    {.name = "split", .summary = "move images to a new group",
     .usage = {"[OPTION]... COLLECTION IMAGE..."},
     .text = "Creates a group from the given images. IMAGE is a path within the collection's\n"
             "folder. No file is moved.\n",
     .examples = "  image-cluster-ai collections split family 2024/IMG_1414.JPG 2024/IMG_1415.JPG\n",
     .options = {{.name = "grouping"}, {.name = "server"}}},

    {.name = "themes", .summary = "list the themes",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Lists the themes that the groups are sorted into, the largest first. Hidden\n"
             "groups are left out.\n",
     .examples = "  image-cluster-ai collections themes family\n",
     .options = {{.name = "grouping"},
                 {.name = "format", .help = "output format: table, json or csv"},
                 {.name = "server"}}},

    {.name = "rename-theme", .summary = "rename a theme, or merge it into another",
     .usage = {"[OPTION]... COLLECTION THEME NAME"},
     .text = "Renames a theme. If NAME is another theme, the two are merged.\n",
     .examples = "  image-cluster-ai collections rename-theme family Dogs Pets\n"
                 "  # Merge a second theme into it\n"
                 "  image-cluster-ai collections rename-theme family Cats Pets\n",
     .options = {{.name = "grouping"}, {.name = "server"}}},

    {.name = "set-theme", .summary = "move a group to another theme",
     .usage = {"[OPTION]... COLLECTION GROUP THEME"},
     .text = "Moves a group to THEME, which may be new. GROUP is its name, or its number in\n"
             "`collections show`.\n",
     .examples = "  image-cluster-ai collections set-theme family 3 Holidays\n",
     .options = {{.name = "grouping"}, {.name = "server"}}},

    {.name = "set-date", .summary = "set or shift the date of photos",
     .usage = {"[OPTION]... COLLECTION DATE IMAGE..."},
     .text = "DATE is 1978, 1979-06, 1979-06-15 (which keeps the time of day) or\n"
             "\"1979-06-15 14:30\". With a sign it is a shift in years, days, hours, minutes\n"
             "and seconds: +1y, -2d, +5h30m, -45s. IMAGE is a file or a folder within the\n"
             "collection's folder. No file is changed.\n",
     .examples = "  image-cluster-ai collections set-date photos 1979-06 scans/wedding\n"
                 "  image-cluster-ai collections set-date photos -6h photos/DSC_*.jpg\n",
     .options = {{.name = "server"}}},

    {.name = "set-place", .summary = "set where photos were taken",
     .usage = {"[OPTION]... COLLECTION PLACE IMAGE..."},
     .text = "PLACE is a town or LATITUDE,LONGITUDE. Of towns with the same name the largest\n"
             "is taken, unless you add the region or the country. IMAGE is a file or a folder\n"
             "within the collection's folder. No file is changed.\n",
     .examples = "  image-cluster-ai collections set-place photos \"Lagos, Portugal\" scans/beach\n",
     .options = {{.name = "server"}}},

    {.name = "undo", .summary = "undo the last correction",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Undoes the last correction, such as a rename, merge or move. If it had set photos\n"
             "aside, their moved files return. To bring back other moved files, use\n"
             "--move-back of `duplicates` or `clean-up`.\n",
     .examples = "  image-cluster-ai collections undo family\n",
     .options = {{.name = "server"}}},

    {.name = "redo", .summary = "redo the last undone correction",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Reapplies the correction that was undone last.\n",
     .examples = "  image-cluster-ai collections redo family\n",
     .options = {{.name = "server"}}},

    {.name = "regroup", .summary = "group again with other options",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Groups the images again, using the stored embeddings and keeping your\n"
             "corrections. With --name, adds a grouping instead of changing the existing one.\n",
     .examples = "  # Make the groups finer\n"
                 "  image-cluster-ai collections regroup family --granularity 0.3\n"
                 "  # Add a second grouping, by trip and occasion\n"
                 "  image-cluster-ai collections regroup family --name trips --strategy events\n"
                 "  # Sort into your own categories; photos that you move there become examples\n"
                 "  image-cluster-ai collections regroup shop --name aisles --into \"hats, shoes\"\n"
                 "  # Use the groups as your classes, in a grouping named \"classes\"\n"
                 "  image-cluster-ai collections regroup shop --classes-from auto\n",
     .options = {{.name = "name", .help = "add a grouping with this name"}, {.name = "grouping"},
                 {.name = "by"}, {.name = "subject"}, {.name = "into"}, {.name = "classes-from"}, {.name = "vocabulary"},
                 {.name = "strategy", .help = "clustering algorithm; auto needs no tuning, and "
                                              "events groups by date and place"},
                 {.name = "clusters"}, {.name = "granularity"}, {.name = "language"},
                 {.name = "embeddings"}, {.name = "server"}}},

    {.name = "review", .summary = "list the images whose class is most worth checking",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Lists unconfirmed images with their likely classes, the most useful first, and\n"
             "estimates the errors that are left. `regroup --classes-from` makes the classes.\n",
     .examples = "  image-cluster-ai collections review shop -n 5\n",
     .options = {{.name = "limit"}, CLASSES,
                 {.name = "format", .help = "output format: table, json or csv"}}},

    {.name = "answer", .summary = "confirm the class of images, so that similar ones follow",
     .usage = {"[OPTION]... COLLECTION CLASS IMAGE..."},
     .text = "Confirms that the images are of CLASS, and lists the others that moved as a\n"
             "result. CLASS is a name, which may be new, or \"\" for none.\n",
     .examples = "  image-cluster-ai collections answer shop hats beret.jpg\n",
     .options = {CLASSES, {.name = "format", .help = "output format: table, json or csv"}}},

    {.name = "classifier", .summary = "print the classifier of the classes, for --like",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Learns the classes from their images, and prints a file for `cluster --like`.\n",
     .examples = "  image-cluster-ai collections classifier shop > classes.json\n",
     .options = {CLASSES, {.name = "effort", .help = "`quick` does without SigLIP"}, {.name = "server"}}},

    {.name = "groupings", .summary = "list the groupings of a collection",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Lists each grouping with its number, name and number of groups. --grouping and\n"
             "`compare` accept the name or the number.\n",
     .examples = "  image-cluster-ai collections groupings family\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"},
                 {.name = "server"}}},

    {.name = "suggest", .summary = "let a captioning server suggest other ways to group",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Sends one contact sheet to the server, and prints up to three values for --by.\n",
     .examples = "  image-cluster-ai collections suggest parts --openai-url http://localhost:8080/v1\n",
     .options = {{.name = "openai-url"},
                 {.name = "format", .help = "output format: table, json or csv"}}},

    {.name = "compare", .summary = "compare two groupings",
     .usage = {"[OPTION]... COLLECTION GROUPING GROUPING"},
     .text = "Shows how the groups of one grouping map to those of another. GROUPING is a name\n"
             "or a number.\n",
     .examples = "  image-cluster-ai collections regroup family --name twelve --clusters 12\n"
                 "  image-cluster-ai collections compare family 1 twelve\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"},
                 {.name = "server"}}},

    {.name = "import", .summary = "add a grouping from a file or from folder names",
     .usage = {"[OPTION]... COLLECTION [LIST]..."},
     .text = "Adds one grouping from all LISTs: CSV files, or JSON from this program, COCO,\n"
             "FiftyOne or Label Studio. Without LIST, each subfolder becomes a group. If the\n"
             "folders are no classes, `labels` and `export` use the imported ones.\n",
     .examples = "  image-cluster-ai collections import dataset labels.csv --name labels\n"
                 "  # Name the columns, if they are not recognised\n"
                 "  image-cluster-ai collections import shop list.csv --path-column photo --label-column type\n",
     .options = {{.name = "name", .help = "name of the new grouping"}, {.name = "path-column"},
                 {.name = "label-column"}}},

    {.name = "sidecars", .summary = "export the groups as XMP keywords",
     .usage = {"[OPTION]... COLLECTION DIR"},
     .text = "Writes the groups as keywords into XMP sidecar files under DIR, for photo\n"
             "managers to import. Named people who are not hidden become face regions.\n",
     .examples = "  image-cluster-ai collections sidecars family xmp/ --sidecar-names lightroom\n",
     .options = {{.name = "sidecar-names"}, {.name = "grouping"}, {.name = "describe-images"}}},

    {.name = "share", .summary = "share a collection with an API key",
     .usage = {"[OPTION]... COLLECTION [KEY]"},
     .text = "Lets another API key view a collection, without its hidden images. KEY is its\n"
             "name or id. Without KEY, lists the keys that have access.\n",
     .examples = "  image-cluster-ai collections share family anna\n"
                 "  # Let a key edit it too\n"
                 "  image-cluster-ai collections share family ben --can-edit\n"
                 "  # List who has access\n"
                 "  image-cluster-ai collections share family\n",
     .options = {{.name = "view-only"}, {.name = "read-only"}, {.name = "can-edit"},
                 {.name = "format", .help = "output format: table, json or csv"},
                 {.name = "server"}, {.name = "key-file"}}},

    {.name = "unshare", .summary = "stop sharing a collection with an API key",
     .usage = {"[OPTION]... COLLECTION KEY"},
     .text = "Removes an API key's access to a collection. KEY is its name or id.\n",
     .examples = "  image-cluster-ai collections unshare family anna\n",
     .options = {{.name = "server"}, {.name = "key-file"}}},

    {.name = "transfer", .summary = "make another API key the owner",
     .usage = {"[OPTION]... COLLECTION KEY"},
     .text = "Makes KEY, a name or an id, the owner of a collection. The previous owner loses\n"
             "access.\n",
     .examples = "  image-cluster-ai collections transfer family anna\n",
     .options = {{.name = "server"}, {.name = "key-file"}}},

    {.name = "remove", .summary = "delete a collection",
     .usage = {"[OPTION]... COLLECTION"},
     .text = "Deletes a collection with its groupings, corrections and uploaded images. A\n"
             "folder that it was created from is not touched.\n",
     .examples = "  image-cluster-ai collections remove family\n",
     .options = {{.name = "collections"}, {.name = "server"}}},

    {.name = "backup", .summary = "back up all collections",
     .usage = {"[OPTION]... DIR"},
     .text = "Copies the collection store to DIR, even while a server is running. Photos in\n"
             "your own folders are not copied.\n",
     .examples = "  image-cluster-ai collections backup /media/disk/groups\n"
                 "  # Open the backup without restoring it\n"
                 "  image-cluster-ai collections list --collections /media/disk/groups\n",
     .options = {{.name = "force", .help = "replace an earlier backup in DIR"},
                 {.name = "collections"}}},

    {.name = "restore", .summary = "restore a backup",
     .usage = {"[OPTION]... DIR"},
     .text = "Verifies the backup in DIR and makes it the collection store. The previous store\n"
             "is kept.\n",
     .examples = "  image-cluster-ai collections restore /media/disk/groups\n",
     .options = {{.name = "force", .help = "accept a backup with missing files or a wrong checksum"},
                 {.name = "collections"}}},

    {.name = "migrate", .summary = "copy all collections to another store",
     .usage = {"[OPTION]... FROM TO"},
     .text = "Copies all collections, their uploaded images and the API keys into an empty\n"
             "store, and verifies the copy. FROM and TO are folders or postgres:// URLs. Stop\n"
             "the servers first. If it is interrupted, run it again to resume.\n",
     .examples = "  image-cluster-ai collections migrate /srv/groups postgres://ica@db/ica --to-blobs s3://ica\n",
     .options = {{.name = "from-blobs"}, {.name = "to-blobs"}, {.name = "keys"}, {.name = "quiet"}}},

    {0},
};
/* clang-format on */
