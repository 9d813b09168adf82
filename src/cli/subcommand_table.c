/* SPDX-License-Identifier: Apache-2.0 */
/* The help of all subcommands except those of `collections`. */
#include "cli/command_table.h"

/* clang-format off */
const struct ica_command_info ica_index_subcommands[] = {
    {.name = "list", .summary = "list the indexed folders",
     .usage = {"[OPTION]..."},
     .text = "Lists the folders in the search index, with their models and image counts.\n",
     .examples = "  image-cluster-ai index list\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"}, {.name = "index"}}},

    {.name = "update", .summary = "index new and changed images",
     .usage = {"[OPTION]... DIR..."},
     .text = "Embeds the new and changed images of each folder and drops deleted ones from the\n"
             "index.\n",
     .examples = "  # Index a large folder ahead of the first search\n"
                 "  image-cluster-ai index update -r ~/Pictures\n",
     .options = {{.name = "recursive"}, {.name = "exclude"}, {.name = "model"},
                 {.name = "forget-missing"}, {.name = "index"}, {.name = "quiet"}}},

    {.name = "remove", .summary = "remove folders from the index",
     .usage = {"[OPTION]... DIR..."},
     .text = "Removes each folder from the search index. The images are not touched.\n",
     .examples = "  image-cluster-ai index remove ~/Pictures\n"
                 "  # Remove the embeddings of one model only\n"
                 "  image-cluster-ai index remove --model mine ~/Pictures\n",
     .options = {{.name = "model", .help = "remove only the embeddings of this model"},
                 {.name = "index"}}},

    {0},
};

const struct ica_command_info ica_models_subcommands[] = {
    {.name = "list", .summary = "list the installed and downloadable models",
     .usage = {"[OPTION]..."},
     .text = "Lists the installed and downloadable models, and marks the default.\n",
     .examples = "  image-cluster-ai models list\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"},
                 {.name = "models-dir"}}},

    {.name = "show", .summary = "print the details of a model",
     .usage = {"[OPTION]... NAME"},
     .text = "Prints the details of a model, such as its licence and files.\n",
     .examples = "  image-cluster-ai models show efficientnet-lite2\n",
     .options = {{.name = "format", .help = "output format: table or json"}, {.name = "models-dir"}}},

    {.name = "pull", .summary = "download a model",
     .usage = {"[OPTION]... NAME|OWNER/NAME"},
     .text = "Downloads a model from `models list`, or the checkpoint OWNER/NAME from the\n"
             "Hugging Face Hub. An interrupted download is resumed. HF_ENDPOINT, HF_TOKEN,\n"
             "HF_HUB_OFFLINE and the Hugging Face cache are honoured.\n",
     .examples = "  image-cluster-ai models pull dinov2-vits14\n"
                 "  image-cluster-ai models pull facebook/dinov2-base\n",
     .options = {{.name = "trust"}, {.name = "max-model-size"}, {.name = "fail-fast"},
                 {.name = "models-dir"}, {.name = "quiet"}}},

    {.name = "add", .summary = "add a model from local files",
     .usage = {"[OPTION]... FILE|FOLDER"},
     .text = "Inspects a model, copies it into the model store and tests it before making it\n"
             "available. FILE is an ONNX (.onnx) or OpenVINO (.xml) graph. FOLDER holds a\n"
             "manifest.json, or a DINOv2, SigLIP or SmolVLM checkpoint (config.json and\n"
             "model.safetensors).\n",
     .examples = "  image-cluster-ai models add finetuned-siglip/ --name mine\n"
                 "  image-cluster-ai models add dinov2/model.onnx --name mine --preset dinov2\n"
                 "  # Include the text encoder, for text search\n"
                 "  image-cluster-ai models add clip.onnx --text text.onnx --tokenizer tokenizer.json\n",
     .options = {{.name = "name"}, {.name = "preset"}, {.name = "text"}, {.name = "tokenizer"},
                 {.name = "output"}, {.name = "licence"}, {.name = "model-version"},
                 {.name = "title"}, {.name = "models-dir"}}},

    {.name = "verify", .summary = "check the files of installed models",
     .usage = {"[OPTION]... [NAME]"},
     .text = "Checks the files of one model, or of all installed models, against their\n"
             "checksums.\n",
     .examples = "  image-cluster-ai models verify\n"
                 "  image-cluster-ai models verify efficientnet-lite2\n",
     .options = {{.name = "models-dir"}}},

    {.name = "remove", .summary = "delete a model from the store",
     .usage = {"[OPTION]... NAME"},
     .text = "Deletes a model that was downloaded or added.\n",
     .examples = "  image-cluster-ai models remove dinov2-vits14\n",
     .options = {{.name = "force"}, {.name = "models-dir"}}},

    {.name = "default", .summary = "print or set the default model",
     .usage = {"[OPTION]... [NAME]"},
     .text = "Prints or sets the model that is used when --model is not given.\n",
     .examples = "  image-cluster-ai models default\n"
                 "  image-cluster-ai models default dinov2-vits14\n",
     .options = {{.name = "models-dir"}}},

    {.name = "devices", .summary = "list the devices that can run models",
     .usage = {"[OPTION]..."},
     .text = "Lists the CPUs and GPUs that --device accepts on this machine.\n",
     .examples = "  image-cluster-ai models devices\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"}}},

    {0},
};

const struct ica_command_info ica_concepts_subcommands[] = {
    {.name = "list", .summary = "list the custom concepts",
     .usage = {"[OPTION]..."},
     .text = "Lists the custom concepts and the models that they belong to.\n",
     .examples = "  image-cluster-ai concepts list\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"},
                 {.name = "own-concepts"}}},

    {.name = "add", .summary = "teach a concept from example images",
     .usage = {"[OPTION]... NAME PATH..."},
     .text = "From now on, groups that look like the examples are called NAME. PATH is an\n"
             "image or a folder. Give at least three examples, and ten or more for best\n"
             "results. A concept belongs to the model that it was taught with. Adding it again\n"
             "replaces it.\n",
     .examples = "  image-cluster-ai concepts add \"Alpine line\" products/alpine/\n",
     .options = {{.name = "recursive"}, {.name = "exclude"}, {.name = "model"},
                 {.name = "own-concepts"}}},

    {.name = "remove", .summary = "delete a custom concept",
     .usage = {"[OPTION]... NAME"},
     .text = "Deletes a custom concept. Its example images are not touched.\n",
     .examples = "  image-cluster-ai concepts remove \"Alpine line\"\n",
     .options = {{.name = "own-concepts"}}},

    {0},
};

const struct ica_command_info ica_keys_subcommands[] = {
    {.name = "list", .summary = "list the API keys",
     .usage = {"[OPTION]..."},
     .text = "Lists the API keys with their rights and limits. Secrets are never shown.\n",
     .examples = "  image-cluster-ai keys list\n",
     .options = {{.name = "format", .help = "output format: table, json or csv"}, {.name = "keys"}}},

    {.name = "create", .summary = "create an API key",
     .usage = {"[OPTION]... NAME"},
     .text = "Creates an API key and prints its secret once; only a hash is stored.\n"
             "\n"
             "With the right `read`, a key can group images and view its own collections.\n"
             "`write` can also create and change them. `admin` can do so for all collections,\n"
             "and open folders on the server.\n",
     .examples = "  image-cluster-ai keys create anna\n"
                 "  # A read-only key for 60 requests a minute and 5,000 images a day\n"
                 "  image-cluster-ai keys create shop-robot --rights read --rate 60 --quota 5000\n",
     .options = {{.name = "rights"}, {.name = "rate"}, {.name = "quota"}, {.name = "keys"}}},

    {.name = "rotate", .summary = "replace the secret of an API key",
     .usage = {"[OPTION]... NAME|ID"},
     .text = "Prints a new secret for a key, which keeps its collections, rights and limits.\n"
             "The old secret and its sessions stop working.\n",
     .examples = "  image-cluster-ai keys rotate anna\n"
                 "  # Rotate your own key on a running server\n"
                 "  image-cluster-ai keys rotate anna --server https://nas:8001 --key-file key.txt\n",
     .options = {{.name = "server"}, {.name = "key-file"}, {.name = "keys"}}},

    {.name = "revoke", .summary = "revoke an API key",
     .usage = {"[OPTION]... NAME|ID"},
     .text = "Revokes an API key. A running server rejects it within seconds.\n",
     .examples = "  image-cluster-ai keys revoke anna\n",
     .options = {{.name = "keys"}}},

    {0},
};

const struct ica_command_info ica_completion_subcommands[] = {
    {.name = "bash", .summary = "print the script for bash",
     .text = "Prints the completion script for bash.\n",
     .examples = "  # Add this to ~/.bashrc\n"
                 "  source <(image-cluster-ai completion bash)\n"},

    {.name = "zsh", .summary = "print the script for zsh",
     .text = "Prints the completion script for zsh.\n",
     .examples = "  # Add this to ~/.zshrc, after compinit\n"
                 "  source <(image-cluster-ai completion zsh)\n"},

    {.name = "fish", .summary = "print the script for fish",
     .text = "Prints the completion script for fish.\n",
     .examples = "  # Add this to ~/.config/fish/config.fish\n"
                 "  image-cluster-ai completion fish | source\n"},

    {0},
};
/* clang-format on */
