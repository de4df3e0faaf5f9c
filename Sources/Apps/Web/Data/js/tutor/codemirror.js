import CodeMirror from "codemirror/lib/codemirror.js";
import "codemirror/addon/mode/simple.js";
import "codemirror/mode/yaml/yaml.js";
import "codemirror/mode/dockerfile/dockerfile.js";
import "codemirror/addon/dialog/dialog.js";
import "codemirror/addon/search/searchcursor.js";
import "codemirror/addon/edit/matchbrackets.js";
import "codemirror/keymap/vim.js";

export { CodeMirror };
