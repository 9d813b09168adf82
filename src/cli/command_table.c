/* SPDX-License-Identifier: Apache-2.0 */
/* The table of commands, from which --help, the man page and shell completion are generated. */
#include "cli/command_table.h"

#include <stddef.h>
#include <string.h>

/* clang-format off */
const struct ica_command_info ica_commands[ICA_COMMAND_COUNT] = {
    [ICA_COMMAND_UNSET] = {.name = ""},

    [ICA_COMMAND_CLUSTER] =
    {.name = "cluster", .arguments = "PATH...", .takes_arguments = true,
     .summary = "group similar images and name each group",
     .usage = {"[OPTION]... PATH..."},
     .text = "Groups images by their content and gives each group a short name. PATH is an\n"
             "image or a folder. Images are recognised by content, not by extension; other\n"
             "files are skipped. An unreadable image is reported and the rest are still\n"
             "grouped (exit code 0). The same images always give the same groups, in any\n"
             "order.\n",
     .examples = "  # Print a table of the groups\n"
                 "  image-cluster-ai cluster holiday/\n"
                 "  # Make a folder of links for each group\n"
                 "  image-cluster-ai cluster -r photos/ --link-to sorted/\n"
                 "  # Sort photos into trips and occasions\n"
                 "  image-cluster-ai cluster -r photos/ --strategy events --copy-to events/\n"
                 "  # Make a folder for each person; needs `models pull faces`\n"
                 "  image-cluster-ai cluster -r photos/ --by person --link-to people/\n"
                 "  # Write an HTML gallery, and JSON for a script\n"
                 "  image-cluster-ai cluster shop/ --gallery groups.html -f json > groups.json\n",
     .options = {{.name = "recursive"}, {.name = "exclude"},
                 {.name = "strategy", .help = "clustering algorithm; auto needs no tuning, and "
                                              "events groups by date and place"},
                 {.name = "by"}, {.name = "subject"}, {.name = "into"}, {.name = "like"},
                 {.name = "clusters"}, {.name = "granularity"}, {.name = "language"},
                 {.name = "describe-images"}, {.name = "model"},
                 {.name = "format", .help = "output format: table, json, ndjson, csv, "
                                            "csv-excel, html, coco or fiftyone"},
                 {.name = "gallery"},
                 {.name = "copy-to", .help = "copy the images into DIR, one folder per group; "
                                             "later runs add to it"},
                 {.name = "link-to"}, {.name = "move-to", .help = "like --copy-to, but move the files"},
                 {.name = "dry-run", .help = "only list what would be copied or moved"},
                 {.name = "quiet"}}},

    [ICA_COMMAND_EMBED] =
    {.name = "embed", .arguments = "PATH...", .takes_arguments = true,
     .summary = "print the embeddings of images",
     .usage = {"[OPTION]... PATH..."},
     .text = "Prints one line of JSON per image, with path, model, weights_sha256 and\n"
             "embedding, or with path and error. Lines are streamed in the order of the files.\n"
             "Embeddings are not normalised.\n",
     .examples = "  # Embed a folder and its subfolders\n"
                 "  image-cluster-ai embed -r photos/ > embeddings.ndjson\n"
                 "  # Match PyTorch's preprocessing and precision\n"
                 "  image-cluster-ai embed --model mine --pixels exact --precision f32 a.jpg\n",
     .options = {{.name = "recursive"}, {.name = "exclude"}, {.name = "model"}, {.name = "pixels"},
                 {.name = "precision"}, {.name = "device"}, {.name = "quiet"}}},

    [ICA_COMMAND_ISSUES] =
    {.name = "issues", .arguments = "PATH...", .takes_arguments = true,
     .summary = "list blurred, dark, blank and other bad images",
     .usage = {"[OPTION]... PATH..."},
     .text = "Lists images that are blurred, dark, overexposed, blank, tiny or have an odd\n"
             "aspect ratio, worst first. Scores range from 0 to 1, and an image is flagged at\n"
             "0.5 or above. No model runs, so this is fast. `cluster` and `collections issues`\n"
             "also find foreign images, which are unlike the rest of their set.\n",
     .examples = "  # Check a folder and its subfolders\n"
                 "  image-cluster-ai issues -r photos/\n"
                 "  # Export the blurred and blank images of a dataset\n"
                 "  image-cluster-ai issues -r --flag blurred,blank -f csv dataset/ > issues.csv\n",
     .options = {{.name = "recursive"}, {.name = "exclude"}, {.name = "flag"}, {.name = "format"},
                 {.name = "quiet"}}},

    [ICA_COMMAND_SEARCH] =
    {.name = "search", .arguments = "TEXT DIR...", .takes_arguments = true,
     .summary = "find images by text or by an example image",
     .usage = {"[OPTION]... TEXT DIR...", "[OPTION]... --image FILE DIR..."},
     .text = "Finds the images that best match a text or look most like an image. The first\n"
             "search of a folder embeds all its images and stores them in an index; later\n"
             "searches embed only new and changed files. TEXT can be English, Portuguese or\n"
             "Spanish, can include dates and places, and also matches file names. If SigLIP is\n"
             "installed, it re-ranks the best results and understands any English sentence.\n",
     .examples = "  # Search by text, with or without a place and a date\n"
                 "  image-cluster-ai search \"red shoes\" photos/\n"
                 "  image-cluster-ai search -r \"beach in Portugal 2024\" photos/\n"
                 "  # Find similar images\n"
                 "  image-cluster-ai search -r --image mug.jpg shop/\n"
                 "  # Write the results as an HTML gallery\n"
                 "  image-cluster-ai search -r \"a dog\" ~/Pictures -g dogs.html\n"
                 "  # Pass the results to another program\n"
                 "  image-cluster-ai search \"a cat\" photos/ -f paths -0 | xargs -0 cp -t cats/\n",
     .options = {{.name = "recursive"}, {.name = "image"}, {.name = "limit"},
                 {.name = "weaker"}, {.name = "threshold"},
                 {.name = "language"}, {.name = "no-update"}, {.name = "format"}, {.name = "null"},
                 {.name = "gallery"}, {.name = "copy-to"}, {.name = "link-to"}}},

    [ICA_COMMAND_INDEX] =
    {.name = "index", .arguments = "...", .takes_arguments = true,
     .summary = "list, update or remove folders in the search index",
     .usage = {"[SUBCOMMAND] [OPTION]..."},
     .text = "Manages the index that `search` uses. A folder can be indexed with several\n"
             "models. When a model is upgraded, the old embeddings keep answering searches\n"
             "until the new ones are complete. Without a subcommand, lists the indexed\n"
             "folders.\n",
     .examples = "  # Index a large folder ahead of the first search\n"
                 "  image-cluster-ai index update -r ~/Pictures\n"
                 "  image-cluster-ai index list\n",
     .options = {{.name = "index"}},
     .subcommands = ica_index_subcommands},

    [ICA_COMMAND_COLLECTIONS] =
    {.name = "collections", .arguments = "...", .takes_arguments = true,
     .summary = "keep a folder grouped, with your corrections",
     .usage = {"[SUBCOMMAND] [OPTION]..."},
     .text = "A collection stores the groups of a folder. Your renames, merges and moves\n"
             "survive new photos, another strategy and a newer model. The folder is only read,\n"
             "unless you ask for files to be moved or sidecars to be written. COLLECTION is a\n"
             "collection's name, folder or id. Without a subcommand, lists the collections.\n",
     .examples = "  image-cluster-ai collections add ~/Pictures --name family\n"
                 "  image-cluster-ai collections rename family 3 \"Anna's birthday\"\n"
                 "  image-cluster-ai collections update family\n"
                 "  image-cluster-ai collections show family --gallery family.html\n",
     .options = {{.name = "collections"}, {.name = "server"}, {.name = "key-file"},
                 {.name = "quiet"}},
     .subcommands = ica_collections_subcommands},

    [ICA_COMMAND_SERVE] =
    {.name = "serve", .arguments = "",
     .summary = "serve the web page and the HTTP API",
     .usage = {"[OPTION]..."},
     .text = "Serves the web page and, on another port, the HTTP API, which is documented at\n"
             "/docs. Grouping options set the defaults for requests.\n"
             "\n"
             "On Ctrl-C or SIGTERM, the server finishes the requests in progress and exits;\n"
             "--stop-timeout or a second signal cuts that short. On SIGHUP, it reloads the API\n"
             "keys, the certificate, --max-images, --max-request-size, --max-requests and\n"
             "--rate.\n",
     .examples = "  # Serve this machine only\n"
                 "  image-cluster-ai serve\n"
                 "  # Serve the whole network, with an API key\n"
                 "  image-cluster-ai keys create anna\n"
                 "  image-cluster-ai serve --listen 0.0.0.0\n"
                 "  # Keep a folder indexed for search\n"
                 "  image-cluster-ai serve --library ~/Pictures\n"
                 "  # Call the API\n"
                 "  curl -F files=@a.jpg -F files=@b.jpg http://127.0.0.1:8001/v1/cluster\n",
     .options = {{.name = "listen"}, {.name = "port"}, {.name = "web-port"},
                 {.name = "collections"}, {.name = "library"}, {.name = "model"},
                 {.name = "max-images"}, {.name = "max-file-size"}, {.name = "require-key"},
                 {.name = "tls-certificate"}, {.name = "tls-key"}, {.name = "config"},
                 {.name = "log-level"}}},

    [ICA_COMMAND_WORKER] =
    {.name = "worker", .arguments = "",
     .summary = "run collection jobs, without HTTP",
     .usage = {"[OPTION]..."},
     .text = "Runs the jobs of a collection store: it embeds and groups new images, and checks\n"
             "the collections' folders for changes. Any number of workers and servers can\n"
             "share a store, on one machine unless it is in PostgreSQL; give them the same\n"
             "model. On Ctrl-C or SIGTERM, the worker returns its job to the queue and exits\n"
             "with code 0.\n",
     .examples = "  # Leave the jobs of a server to a worker\n"
                 "  image-cluster-ai serve --collections /srv/groups --no-jobs &\n"
                 "  image-cluster-ai worker --collections /srv/groups\n",
     .options = {{.name = "collections"}, {.name = "blobs"}, {.name = "model"}, {.name = "threads"},
                 {.name = "device"}, {.name = "job-lease"}, {.name = "config"},
                 {.name = "log-level"}, {.name = "log-format"}}},

    [ICA_COMMAND_HEALTH] =
    {.name = "health", .arguments = "",
     .summary = "check whether a running server is healthy",
     .usage = {"[OPTION]..."},
     .text = "Checks the server at --listen and --port. The exit code is 0 if it is healthy,\n"
             "and 7 if not.\n",
     .examples = "  image-cluster-ai health --port 9000\n"
                 "  # In a Dockerfile\n"
                 "  HEALTHCHECK CMD [\"image-cluster-ai\", \"health\"]\n",
     .options = {{.name = "listen", .help = "address of the server"},
                 {.name = "port", .help = "port of the API"},
                 {.name = "tls-certificate", .help = "the server's certificate, if it uses HTTPS"},
                 {.name = "config"}}},

    [ICA_COMMAND_DOCTOR] =
    {.name = "doctor", .arguments = "",
     .summary = "check the installation and suggest fixes",
     .usage = {"[OPTION]..."},
     .text = "Checks the models, decoders, folders and ports, and explains how to fix each\n"
             "problem. The exit code is 0 if there are no problems, and 1 otherwise; notes\n"
             "need no action. To check a server's setup, pass its options or config file.\n",
     .examples = "  image-cluster-ai doctor\n"
                 "  image-cluster-ai doctor --config /etc/image-cluster-ai/image-cluster-ai.conf --json\n",
     .options = {{.name = "json"}, {.name = "config"}, {.name = "model"}, {.name = "collections"},
                 {.name = "port"}, {.name = "web-port"}}},

    [ICA_COMMAND_MODELS] =
    {.name = "models", .arguments = "...", .takes_arguments = true,
     .summary = "list, download, add and remove models",
     .usage = {"[SUBCOMMAND] [OPTION]..."},
     .text = "Manages the embedding and captioning models. Bundled models are installed with\n"
             "the program; others go to the model store (--models-dir, by default\n"
             "~/.local/share/image-cluster-ai/models). Only `pull` uses the network. Without a\n"
             "subcommand, lists the models.\n",
     .examples = "  # Download a model and group with it\n"
                 "  image-cluster-ai models pull dinov2-vits14\n"
                 "  image-cluster-ai cluster --model dinov2-vits14 photos/\n",
     .options = {{.name = "models-dir"}, {.name = "quiet"}},
     .subcommands = ica_models_subcommands},

    [ICA_COMMAND_CONCEPTS] =
    {.name = "concepts", .arguments = "...", .takes_arguments = true,
     .summary = "teach custom group names from example images",
     .usage = {"[SUBCOMMAND] [OPTION]..."},
     .text = "Manages custom concepts: your own names for groups that look like your example\n"
             "images. Without a subcommand, lists them.\n",
     .examples = "  image-cluster-ai concepts add \"Alpine line\" products/alpine/\n"
                 "  image-cluster-ai cluster new-photos/\n",
     .options = {{.name = "own-concepts"}},
     .subcommands = ica_concepts_subcommands},

    [ICA_COMMAND_KEYS] =
    {.name = "keys", .arguments = "...", .takes_arguments = true,
     .summary = "create, rotate and revoke API keys",
     .usage = {"[SUBCOMMAND] [OPTION]..."},
     .text = "Manages the API keys of a server that other machines can reach. Once a key\n"
             "exists, that server by default requires one, and each key has its own\n"
             "collections. Programs send it as `Authorization: Bearer KEY`; the web page asks\n"
             "for it. A running server picks up changes within seconds. Run this as the\n"
             "server's user, or give both the same --keys. Without a subcommand, lists the\n"
             "keys.\n",
     .examples = "  image-cluster-ai keys create anna\n"
                 "  image-cluster-ai keys revoke anna\n",
     .options = {{.name = "keys"}, {.name = "collections"}},
     .subcommands = ica_keys_subcommands},

    [ICA_COMMAND_COMPLETION] =
    {.name = "completion", .arguments = "SHELL", .takes_arguments = true,
     .summary = "print a completion script for bash, zsh or fish",
     .usage = {"bash|zsh|fish"},
     .text = "Prints a script that completes commands, options and their values. The Debian\n"
             "package installs it; otherwise, load it when your shell starts.\n",
     .examples = "  # Try it in the current bash session\n"
                 "  source <(image-cluster-ai completion bash)\n",
     .subcommands = ica_completion_subcommands},

    [ICA_COMMAND_MANUAL] =
    {.name = "manual", .arguments = "",
     .summary = "print the man page",
     .text = "Prints the man page, which covers every command and option, in roff format.\n",
     .examples = "  image-cluster-ai manual | man -l -\n"},

    [ICA_COMMAND_VERSION] =
    {.name = "version", .arguments = "",
     .summary = "print the version",
     .text = "Prints the program's name and version.\n",
     .examples = "  image-cluster-ai version\n"},

    [ICA_COMMAND_HELP] = {.name = "help", .takes_arguments = true},
    [ICA_COMMAND_COMPLETE] = {.name = "complete", .takes_arguments = true},
};
/* clang-format on */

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

const struct ica_command_info *ica_subcommand_find(enum ica_command command, const char *name)
{
    for (const struct ica_command_info *s = ica_commands[command].subcommands; s && s->name; s++) {
        if (strcmp(s->name, name) == 0) {
            return s;
        }
    }
    return NULL;
}
