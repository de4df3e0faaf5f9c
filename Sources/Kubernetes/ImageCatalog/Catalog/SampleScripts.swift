import Resources
import Servers

/// Source code for sample images. Each script is an HTTP server whose response body is the value of
/// `expression`.
enum SampleScripts {
  static func node(port: Int, greeting: String? = nil, answers expression: String) -> String {
    """
    const http = require('http');
    const os = require('os');
    http.createServer((request, response) => {
      response.writeHead(200);
      response.end(\(expression));
    }).listen(\(port));
    console.log('\(greeting ?? "Listening on port \(port).")');

    """
  }

  /// Returns the files of a Flask application on port 8080. `setup` is Python code that runs once
  /// at startup.
  static func flask(at path: String, setup: String, answers expression: String) -> StringMap {
    let script = """
      import os
      import socket
      from flask import Flask

      app = Flask(__name__)
      \(setup)

      @app.route("/")
      def main():
          return \(expression)

      app.run(host="0.0.0.0", port=8080)

      """
    return [path: script, ScriptPackages.pythonFolder + "/flask/__init__.py": ""]
  }
}
