// A server's interface is written in these types.
@_exported import struct Wire.HTTPHeaders
@_exported import struct Wire.HTTPRequest
@_exported import struct Wire.HTTPResponse
@_exported import enum Wire.HTTPStatus
