import Resources
import Servers

/// The programs of sample images: each answers with the value of one expression.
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

  /// The files of an application of Flask on port 8080; `setup` runs once, at the start.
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
