/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/command_table.h"

#include <stddef.h>
#include <string.h>

static const char cluster_text[] =
    "Usage: image-cluster-ai cluster [OPTION]... PATH...\n\n"
    "Groups images by what they show and says in a few words what each group has in common.\n"
    "PATH is an image or a folder. Images are known by their content; other files in a folder are\n"
    "skipped. An image that cannot be read is told of, and the others are grouped all the same "
    "(exit\n"
    "code 0). The same images give the same groups, whatever their order.\n\n"
    "Examples:\n"
    "  image-cluster-ai cluster holiday/                       a table of the groups\n"
    "  image-cluster-ai cluster -r photos/ --link-to sorted/   folders of links, one per group\n"
    "  image-cluster-ai cluster *.jpg --gallery groups.html    a page to look at\n"
    "  image-cluster-ai cluster -f json shop/ > groups.json    for a program\n";

static const char embed_text[] =
    "Usage: image-cluster-ai embed [OPTION]... PATH...\n\n"
    "Prints the vector that the model makes of each image, a line of JSON per image: path,\n"
    "model, weights_sha256 and embedding, or path and error. Lines come as soon as they are\n"
    "known, in the order of the files. The numbers are the model's own, not normalised.\n\n"
    "Examples:\n"
    "  image-cluster-ai embed -r photos/ > vectors.ndjson\n"
    "  image-cluster-ai embed --model mine --pixels exact --precision f32 a.jpg\n";

static const char issues_text[] =
    "Usage: image-cluster-ai issues [OPTION]... PATH...\n\n"
    "Lists the images that are blurred, dark, overexposed, blank, tiny or of an odd aspect ratio,\n"
    "the worst first. Scores run from 0 to 1, and an image is flagged from 0.5 on. No model runs,\n"
    "so this is quick; `cluster` and `collections issues` also find foreign images.\n\n"
    "Examples:\n"
    "  image-cluster-ai issues -r photos/\n"
    "  image-cluster-ai issues -r --flag blurred,blank -f csv dataset/ > issues.csv\n";

static const char search_text[] =
    "Usage: image-cluster-ai search [OPTION]... WORDS DIR...\n"
    "       image-cluster-ai search [OPTION]... --image FILE DIR...\n\n"
    "Finds the images in the folders that fit the words best, or that look most like an image.\n"
    "The first search of a folder looks at all of its images and keeps what it has seen in an\n"
    "index; later ones look only at what is new or has changed. Words may be English,\n"
    "Portuguese or Spanish, and match file names too. If SigLIP is installed, it re-ranks the\n"
    "best results and understands any English sentence.\n\n"
    "Examples:\n"
    "  image-cluster-ai search \"red shoes\" photos/                 a table, the best first\n"
    "  image-cluster-ai search -r \"beach in Portugal 2024\" pics/   with a place and a date\n"
    "  image-cluster-ai search -r --image mug.jpg shop/            what looks like the mug\n"
    "  image-cluster-ai search -r \"a dog\" ~/Pictures -g dogs.html  a page to look at\n"
    "  image-cluster-ai search \"a cat\" pics/ -f paths -0 | xargs -0 cp -t cats/\n";

static const char index_text[] =
    "Usage: image-cluster-ai index list\n"
    "       image-cluster-ai index update [OPTION]... DIR...\n"
    "       image-cluster-ai index remove [--model NAME] DIR...\n\n"
    "Keeps the index that searches use. A folder may be in it with several models; when a model\n"
    "comes in a new version, the folder is embedded anew beside what is there, which answers\n"
    "searches until all is done and is dropped then. Removing forgets a folder, with all models\n"
    "or with one; the images are left alone.\n\n"
    "Examples:\n"
    "  image-cluster-ai index list\n"
    "  image-cluster-ai index update -r ~/Pictures   tonight, to search tomorrow\n"
    "  image-cluster-ai index remove ~/Pictures\n";

static const char collections_text[] =
    "Usage: image-cluster-ai collections [list]\n"
    "       image-cluster-ai collections add [OPTION]... DIR\n"
    "       image-cluster-ai collections update [OPTION]... COLLECTION...\n"
    "       image-cluster-ai collections relocate COLLECTION DIR\n"
    "       image-cluster-ai collections show [OPTION]... COLLECTION\n"
    "       image-cluster-ai collections duplicates [--rest | --move-rest DIR] COLLECTION\n"
    "       image-cluster-ai collections duplicates|clean-up --move-back DIR COLLECTION\n"
    "       image-cluster-ai collections bursts COLLECTION\n"
    "       image-cluster-ai collections clean-up [--accept LIST | --move-to DIR] COLLECTION\n"
    "       image-cluster-ai collections issues|outliers [-f json|csv] COLLECTION\n"
    "       image-cluster-ai collections labels COLLECTION\n"
    "       image-cluster-ai collections search COLLECTION WORDS|IMAGE\n"
    "       image-cluster-ai collections compare COLLECTION GROUPING GROUPING\n"
    "       image-cluster-ai collections import COLLECTION [LIST]\n"
    "       image-cluster-ai collections sidecars COLLECTION DIR\n"
    "       image-cluster-ai collections rename COLLECTION GROUP NAME\n"
    "       image-cluster-ai collections merge COLLECTION GROUP GROUP...\n"
    "       image-cluster-ai collections move COLLECTION GROUP IMAGE...\n"
    "       image-cluster-ai collections split COLLECTION IMAGE...\n"
    "       image-cluster-ai collections share [--read-only] COLLECTION [KEY]\n"
    "       image-cluster-ai collections unshare|transfer COLLECTION KEY\n"
    "       image-cluster-ai collections undo|redo COLLECTION\n"
    "       image-cluster-ai collections regroup [OPTION]... COLLECTION\n"
    "       image-cluster-ai collections remove COLLECTION\n"
    "       image-cluster-ai collections backup|restore [--force] DIR\n"
    "       image-cluster-ai collections migrate [OPTION]... FROM TO\n\n"
    "Keeps the photos of a folder in groups. What you decide - names, merges, moves - stays when\n"
    "photos are added, with another strategy and with a newer model. The folder is only read.\n"
    "COLLECTION is its name, its folder or its id, GROUP a name or a number of the table, IMAGE a\n"
    "path within the folder. `relocate` says where a collection's folder has moved to.\n\n"
    "`regroup` takes the options of grouping; with --name it makes another grouping beside the\n"
    "others. `import` makes one of a list - CSV, or JSON as this program, COCO or FiftyOne write\n"
    "it - or, without a list, of the folders. `show` takes the options of output. `duplicates`\n"
    "says which photos of each set to keep; --move-rest takes the others out of the folder.\n"
    "`bursts` lists shots of one scene taken seconds apart, and the best of each. `clean-up`\n"
    "sums up what you set aside on the web page or with --accept; --move-to moves it away.\n"
    "`issues` lists blurred, dark, blank, foreign and other flagged images, `outliers` those that\n"
    "fit their groups least.\n"
    "`labels` takes the folders for labels and lists images that look like another one's.\n"
    "`sidecars` writes the groups as keywords into XMP files below DIR, for programs that keep\n"
    "photos. `backup` copies all that is kept, also while a server runs; `--collections DIR`\n"
    "opens the copy. `restore` verifies a backup and makes it the store; the previous one is "
    "kept.\n\n"
    "`migrate` copies all collections, their uploaded images and the keys into an empty store, "
    "and\n"
    "verifies the copy. FROM and TO are folders or postgres:// URLs. Stop the servers first. If "
    "it\n"
    "is interrupted, run it again to continue.\n\n"
    "`share` lets another key of the server use a collection, or lists those that may; `unshare`\n"
    "withdraws that, and `transfer` makes the key its owner. KEY is a key's name or id.\n\n"
    "Examples:\n"
    "  image-cluster-ai collections add ~/Pictures --name family\n"
    "  image-cluster-ai collections rename family 3 \"Anna's birthday\"\n"
    "  image-cluster-ai collections update family          after new photos came\n"
    "  image-cluster-ai collections show family --gallery family.html\n"
    "  image-cluster-ai collections backup /media/disk/groups\n";

static const char serve_text[] =
    "Usage: image-cluster-ai serve [OPTION]...\n\n"
    "Serves the HTTP API (POST /cluster-images, GET /health) and, on a port of its own, the web\n"
    "page. Runs until it is told to stop (Ctrl-C or SIGTERM). Requests that have begun are\n"
    "finished, unless that takes longer than --stop-timeout or it is told a second time. On\n"
    "SIGHUP it reads keys, certificate, --max-images, --max-request-size, --max-requests and\n"
    "--rate again. The options on grouping are what a request gets that does not say\n"
    "otherwise.\n\n"
    "Examples:\n"
    "  image-cluster-ai serve\n"
    "  image-cluster-ai serve --listen 0.0.0.0 --max-images 200 --max-file-size 8M\n"
    "  ICA_PORT=9000 ICA_WEB_PORT=9001 image-cluster-ai serve\n"
    "  image-cluster-ai serve --library ~/Pictures\n"
    "  curl -F files=@a.jpg -F files=@b.jpg http://127.0.0.1:8001/cluster-images\n";

static const char worker_text[] =
    "Usage: image-cluster-ai worker [OPTION]...\n\n"
    "Runs the jobs of a store of collections, without HTTP: it embeds and groups new images, and\n"
    "checks the collections' folders for changes. Any number of workers and servers can share a\n"
    "store, on one machine unless it is in PostgreSQL; give them the same model. On Ctrl-C or\n"
    "SIGTERM it hands its job back to the queue and exits with code 0.\n\n"
    "Example:\n"
    "  image-cluster-ai serve --collections /srv/groups --no-jobs &\n"
    "  image-cluster-ai worker --collections /srv/groups\n";

static const char health_text[] =
    "Usage: image-cluster-ai health [OPTION]...\n\n"
    "Asks the server at --listen and --port whether it is well: exit code 0 if so, 7 if not.\n\n"
    "Example, as the check of a container:\n"
    "  HEALTHCHECK CMD [\"image-cluster-ai\", \"health\"]\n";

static const char doctor_text[] =
    "Usage: image-cluster-ai doctor [OPTION]...\n\n"
    "Looks at what the program needs - models, decoders, folders, ports - and says what is to be\n"
    "mended, and how: exit code 0 if that is nothing, 1 otherwise. What is marked as a note can\n"
    "stay as it is. Give it the options or the config file of the server that it is about.\n\n"
    "Examples:\n"
    "  image-cluster-ai doctor\n"
    "  image-cluster-ai doctor --config /etc/image-cluster-ai/image-cluster-ai.conf --json\n";

static const char models_text[] =
    "Usage: image-cluster-ai models [list] [OPTION]...      which there are, which is the default\n"
    "       image-cluster-ai models show NAME               all about one\n"
    "       image-cluster-ai models add FILE [OPTION]...    a graph (.onnx, .xml) that you have\n"
    "       image-cluster-ai models add FOLDER              a checkpoint, or a manifest.json's "
    "model\n"
    "       image-cluster-ai models pull NAME               fetch one of the list from the "
    "network\n"
    "       image-cluster-ai models pull OWNER/NAME         a checkpoint on the Hugging Face hub\n"
    "       image-cluster-ai models verify [NAME]           are the files what they were?\n"
    "       image-cluster-ai models remove NAME             from the store\n"
    "       image-cluster-ai models default [NAME]          print or set what --model falls back "
    "to\n"
    "       image-cluster-ai models devices                 what can compute them here\n"
    "\n"
    "Models look at the images. Those that came with the program are beside it; others are kept in "
    "a\n"
    "store of the user (--models-dir, else ~/.local/share/image-cluster-ai/models). Adding finds "
    "out\n"
    "what the graph takes and gives, copies its files, tries it, and only then shows it. Only "
    "pull\n"
    "uses the network; what it was bringing when it was interrupted is gone on with.\n\n"
    "A checkpoint is config.json with model.safetensors, of DINOv2, SigLIP or SmolVLM.\n"
    "HF_ENDPOINT, HF_TOKEN, HF_HUB_OFFLINE and the Hugging Face cache are honoured.\n\n"
    "Presets:\n"
    "  dinov2, dinov2-poc, clip, siglip, siglip2, mobileclip, imagenet\n\n"
    "Examples:\n"
    "  image-cluster-ai models pull dinov2-vits14\n"
    "  image-cluster-ai models add finetuned-siglip/ --name mine\n"
    "  image-cluster-ai models add dinov2/model.onnx --name mine --preset dinov2\n"
    "  image-cluster-ai models add clip/vision_model.onnx --preset clip \\\n"
    "      --text clip/text_model.onnx --tokenizer clip/tokenizer.json\n"
    "  image-cluster-ai cluster --model mine photos/\n";

static const char concepts_text[] =
    "Usage: image-cluster-ai concepts add [OPTION]... NAME PATH...\n"
    "       image-cluster-ai concepts list\n"
    "       image-cluster-ai concepts remove NAME\n\n"
    "Teaches own words for descriptions: groups of images that look like the examples are called\n"
    "NAME from then on. PATH is an image or a folder; ten examples or more are best, three the\n"
    "least. A word is for the model that it was taught with; to teach it again replaces it.\n\n"
    "Examples:\n"
    "  image-cluster-ai concepts add \"Alpine line\" products/alpine/\n"
    "  image-cluster-ai cluster new-photos/\n";

static const char keys_text[] =
    "Usage: image-cluster-ai keys create [OPTION]... NAME\n"
    "       image-cluster-ai keys list\n"
    "       image-cluster-ai keys rotate [--server URL] NAME|ID\n"
    "       image-cluster-ai keys revoke NAME|ID\n\n"
    "Makes keys for those who may use a server that others can reach. As soon as there is one, "
    "the\n"
    "server asks everybody for a key, and each key has its own collections. Programs send it as\n"
    "`Authorization: Bearer KEY`; the web page asks for it. It is printed once and kept only as a\n"
    "hash. A running server notices changes within seconds. Run this as the user that the server\n"
    "runs as, or give both the same --keys.\n\n"
    "`rotate` prints a new secret for a key, which keeps its collections, rights and limits. The\n"
    "old secret and its log-ins stop working.\n\n"
    "Rights: read is to group images and to look at the key's own collections, write to make and\n"
    "change them, admin to do so with everybody's, and to open folders of the server.\n\n"
    "Examples:\n"
    "  image-cluster-ai keys create anna\n"
    "  image-cluster-ai keys create shop-robot --rights read --rate 60 --quota 5000\n"
    "  image-cluster-ai keys revoke anna\n";

static const char completion_text[] =
    "Usage: image-cluster-ai completion bash|zsh|fish\n\n"
    "Prints a script that lets a shell complete commands, options and their values. The Debian\n"
    "package installs it; elsewhere, load it when the shell starts:\n\n"
    "  source <(image-cluster-ai completion bash)       in ~/.bashrc\n"
    "  source <(image-cluster-ai completion zsh)        in ~/.zshrc, after compinit\n"
    "  image-cluster-ai completion fish | source        in ~/.config/fish/config.fish\n";

const struct ica_command_info ica_commands[ICA_COMMAND_COUNT] = {
    [ICA_COMMAND_UNSET] = {.name = ""},
    [ICA_COMMAND_CLUSTER] = {.name = "cluster",
                             .arguments = "PATH...",
                             .summary = "group images, print what the groups are",
                             .takes_arguments = true,
                             .text = cluster_text},
    [ICA_COMMAND_EMBED] = {.name = "embed",
                           .arguments = "PATH...",
                           .summary = "print the vectors of images",
                           .takes_arguments = true,
                           .text = embed_text},
    [ICA_COMMAND_ISSUES] = {.name = "issues",
                            .arguments = "PATH...",
                            .summary = "list blurred, dark, blank and other bad images",
                            .takes_arguments = true,
                            .text = issues_text},
    [ICA_COMMAND_SEARCH] = {.name = "search",
                            .arguments = "WORDS DIR",
                            .summary = "find images by words or by an image",
                            .takes_arguments = true,
                            .text = search_text},
    [ICA_COMMAND_INDEX] = {.name = "index",
                           .arguments = "",
                           .summary = "list the folders that were searched, forget one",
                           .takes_arguments = true,
                           .verbs = "list update remove",
                           .text = index_text},
    [ICA_COMMAND_COLLECTIONS] = {.name = "collections",
                                 .arguments = "",
                                 .summary = "keep folders in groups, with your corrections",
                                 .takes_arguments = true,
                                 .verbs = "list add update relocate show duplicates labels search "
                                          "bursts clean-up issues outliers compare "
                                          "sidecars rename merge move split share unshare transfer "
                                          "undo redo regroup remove backup migrate",
                                 .text = collections_text},
    [ICA_COMMAND_SERVE] = {.name = "serve",
                           .arguments = "",
                           .summary = "serve the HTTP API and the web page",
                           .text = serve_text},
    [ICA_COMMAND_WORKER] = {.name = "worker",
                            .arguments = "",
                            .summary = "run the jobs of collections, without HTTP",
                            .text = worker_text},
    [ICA_COMMAND_HEALTH] = {.name = "health",
                            .arguments = "",
                            .summary = "ask a running server whether it is well",
                            .text = health_text},
    [ICA_COMMAND_DOCTOR] = {.name = "doctor",
                            .arguments = "",
                            .summary = "say what this installation lacks",
                            .text = doctor_text},
    [ICA_COMMAND_MODELS] = {.name = "models",
                            .arguments = "",
                            .summary = "list, add, pull, verify, remove models",
                            .takes_arguments = true,
                            .verbs = "list show add pull verify remove default devices",
                            .text = models_text},
    [ICA_COMMAND_CONCEPTS] = {.name = "concepts",
                              .arguments = "",
                              .summary = "teach own words for descriptions by examples",
                              .takes_arguments = true,
                              .verbs = "list add remove",
                              .text = concepts_text},
    [ICA_COMMAND_KEYS] = {.name = "keys",
                          .arguments = "",
                          .summary = "say who may use the server: make and revoke keys",
                          .takes_arguments = true,
                          .verbs = "list create rotate revoke",
                          .text = keys_text},
    [ICA_COMMAND_COMPLETION] = {.name = "completion",
                                .arguments = "SHELL",
                                .summary = "print what completes commands in bash, zsh or fish",
                                .takes_arguments = true,
                                .verbs = "bash zsh fish",
                                .text = completion_text},
    [ICA_COMMAND_MANUAL] = {.name = "manual", .arguments = "", .summary = "print the man page"},
    [ICA_COMMAND_VERSION] = {.name = "version", .arguments = "", .summary = "print the version"},
    [ICA_COMMAND_HELP] = {.name = "help", .takes_arguments = true},
    [ICA_COMMAND_COMPLETE] = {.name = "complete", .takes_arguments = true},
};

const char *ica_command_name(enum ica_command command)
{
    return ica_commands[command].name;
}

enum ica_command ica_command_find(const char *name)
{
    for (int c = ICA_COMMAND_UNSET + 1; c < ICA_COMMAND_COUNT; c++) {
        if (strcmp(ica_commands[c].name, name) == 0) {
            return (enum ica_command)c;
        }
    }
    return ICA_COMMAND_UNSET;
}
